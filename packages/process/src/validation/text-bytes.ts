const beyondAscii = /[\u0080-\uffff]/

/** For texts up to this length the loop is quicker than the search for other characters. */
const shortMax = 32

/** How many bytes a text takes in UTF-8, which is what messages and disks hold. */
export function textBytes(text: string): number {
  let bytes = text.length
  // Most texts are ASCII.
  if (bytes > shortMax && !beyondAscii.test(text)) return bytes
  for (let at = 0; at < text.length; at++) {
    const unit = text.charCodeAt(at)
    if (unit < 0x80) continue
    const isHalfOfPair = unit >= 0xd800 && unit <= 0xdfff
    bytes += unit < 0x800 || isHalfOfPair ? 1 : 2
  }
  return bytes
}

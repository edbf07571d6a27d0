/**
 * The text of a user's file: UTF-8, or UTF-16 with a byte order mark, which Windows PowerShell writes. `undefined` for
 * any other encoding, such as GBK, because a wrong guess would garble the text unnoticed.
 */
export function decodeText(bytes: Uint8Array): string | undefined {
  const mark = bytes.subarray(0, 2).join()
  const encoding = { '255,254': 'utf-16le', '254,255': 'utf-16be' }[mark]
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes)
  } catch {
    return undefined
  }
}

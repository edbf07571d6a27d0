/**
 * WTF-8 is UTF-8 in which a lone surrogate takes three bytes, like any other code point of its size. So it
 * holds every JavaScript string, and a well-formed string has the same bytes as in UTF-8.
 */
const loneSurrogate = /(\p{Surrogate})/u

export function encodeWtf8(text: string): Buffer {
  const parts = text.split(loneSurrogate).map((part, at) => {
    if (at % 2 === 0) return Buffer.from(part)
    const unit = part.charCodeAt(0)
    return Buffer.of(0xed, 0x80 | ((unit >> 6) & 0x3f), 0x80 | (unit & 0x3f))
  })
  return Buffer.concat(parts)
}

/** Keeps a leading byte order mark. */
export function decodeWtf8(bytes: Buffer): string {
  const parts: string[] = []
  let from = 0
  for (let at = findSurrogate(bytes, 0); at >= 0; at = findSurrogate(bytes, from)) {
    const unit = 0xd000 | ((bytes.readUInt8(at + 1) & 0x3f) << 6) | (bytes.readUInt8(at + 2) & 0x3f)
    parts.push(bytes.toString('utf8', from, at), String.fromCharCode(unit))
    from = at + 3
  }
  return from === 0 ? bytes.toString() : parts.join('') + bytes.toString('utf8', from)
}

/** The offset of the first three bytes that spell a surrogate, at or after `from`; -1 if there are none. */
export function findSurrogate(bytes: Buffer, from: number): number {
  let at = bytes.indexOf(0xed, from)
  while (at >= 0 && !((bytes[at + 1] ?? 0) >> 5 === 0b101 && (bytes[at + 2] ?? 0) >> 6 === 0b10))
    at = bytes.indexOf(0xed, at + 1)
  return at
}

/**
 * Whether the bytes are exactly one MessagePack value of plain data. The decoder allocates an array at its announced
 * length, so a small frame of nested announcements could exhaust the server's memory.
 */
export function isWellFormed(bytes: Buffer): boolean {
  let at = 0
  /** Reads a length of `size` bytes. Beyond the end it is too large for any frame. */
  const length = (size: number): number =>
    (at += size) > bytes.length ? Number.POSITIVE_INFINITY : bytes.readUIntBE(at - size, size)
  for (let expected = 1; expected > 0; expected--) {
    // Each value takes at least one byte.
    if (expected > bytes.length - at) return false
    const head = bytes.readUInt8(at++)
    let payload = 0
    if (head >= 0x80 && head < 0x90) expected += 2 * (head - 0x80)
    else if (head >= 0x90 && head < 0xa0) expected += head - 0x90
    else if (head >= 0xa0 && head < 0xc0) payload = head - 0xa0
    else if (head >= 0xc4 && head <= 0xc6) payload = length(2 ** (head - 0xc4))
    else if (head === 0xca || head === 0xcb) payload = 4 * (head - 0xc9)
    else if (head >= 0xcc && head <= 0xd3) payload = 2 ** ((head - 0xcc) % 4)
    else if (head >= 0xd9 && head <= 0xdb) payload = length(2 ** (head - 0xd9))
    else if (head === 0xdc || head === 0xdd) expected += length(2 * (head - 0xdb))
    else if (head === 0xde || head === 0xdf) expected += 2 * length(2 * (head - 0xdd))
    // The only extension that a page writes is `undefined`.
    else if (head === 0xd4 && bytes[at] === 0) payload = 2
    else if (head >= 0xc1 && head < 0xe0 && head !== 0xc2 && head !== 0xc3) return false
    at += payload
  }
  return at === bytes.length
}

const mark = Buffer.from('\ufeff')

/**
 * Prepares a document of msgpack so that its strings keep a U+FEFF at their beginning.
 *
 * msgpackr hands the `subarray` of each long string to a `TextDecoder`, which drops such a byte order
 * mark. A follower would then hold another value than its leader. So the document gives the decoder a
 * second mark to drop.
 */
export function keepingMarks(document: Uint8Array): Uint8Array {
  if (Buffer.prototype.indexOf.call(document, mark) < 0) return document
  const bytes = Buffer.from(document.buffer, document.byteOffset, document.length)
  const subarray = (start = 0, end: number = bytes.length): Uint8Array => {
    const part = document.subarray(start, end)
    const isMarked =
      mark.equals(part.subarray(0, mark.length)) && isString(bytes, start, part.length)
    return isMarked ? Buffer.concat([mark, part]) : part
  }
  return Object.assign(bytes, { subarray })
}

/** Whether the header before a place is that of a string of this length, and not that of bytes. */
function isString(bytes: Buffer, start: number, length: number): boolean {
  return [1, 2, 4].some(
    (size, form) =>
      bytes[start - size - 1] === 0xd9 + form && bytes.readUIntBE(start - size, size) === length,
  )
}

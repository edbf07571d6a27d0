const mark = Buffer.from('\ufeff')

/**
 * Prepares a msgpack document so that its strings keep a leading U+FEFF.
 *
 * msgpackr hands the `subarray` of each long string to a `TextDecoder`, which drops such a byte order mark. A
 * follower would then hold a different value than its leader. So the document gives the decoder a second mark
 * to drop.
 */
export function preserveBom(document: Uint8Array): Uint8Array {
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

/** Whether the bytes before `start` are a `str` header for this length, rather than a `bin` header. */
function isString(bytes: Buffer, start: number, length: number): boolean {
  return [1, 2, 4].some(
    (size, form) =>
      bytes[start - size - 1] === 0xd9 + form && bytes.readUIntBE(start - size, size) === length,
  )
}

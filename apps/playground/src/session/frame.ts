import { Packr } from 'msgpackr/pack'

// Without record extensions a frame is plain MessagePack, so any client can read it.
const packr = new Packr({ useRecords: false })

/** One message of the session protocol as one binary frame. */
export function encodeFrame(message: object): Uint8Array<ArrayBuffer> {
  return new Uint8Array(packr.pack(message))
}

/** Decodes a frame without validating it. Throws if the bytes are not one MessagePack value. */
export function decodeFrame(bytes: Uint8Array): unknown {
  return packr.unpack(keepingMarks(bytes))
}

const byteOrderMark = Uint8Array.of(0xef, 0xbb, 0xbf)

/**
 * msgpackr hands the `subarray` of each long string to a `TextDecoder`, which drops a leading byte order mark.
 * So these bytes give it a second one to drop. The host's exact reader needs Node, and the page uses this too.
 */
function keepingMarks(bytes: Uint8Array): Uint8Array {
  const subarray = (start = 0, end: number = bytes.length): Uint8Array => {
    const part = bytes.subarray(start, end)
    const isMarked = byteOrderMark.every((byte, at) => part[at] === byte)
    if (!isMarked || !isString(bytes, start, part.length)) return part
    const doubled = new Uint8Array(byteOrderMark.length + part.length)
    doubled.set(byteOrderMark)
    doubled.set(part, byteOrderMark.length)
    return doubled
  }
  return Object.assign(new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length), { subarray })
}

/** Whether the bytes before `start` are a `str` header for this length, rather than a `bin` header. */
function isString(bytes: Uint8Array, start: number, length: number): boolean {
  return [1, 2, 4].some(
    (size, form) =>
      bytes[start - size - 1] === 0xd9 + form &&
      bytes.subarray(start - size, start).reduce((sum, byte) => 256 * sum + byte, 0) === length,
  )
}

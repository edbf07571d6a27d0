/**
 * Replaces the `:authority` in the requests of an HTTP/2 connection.
 *
 * etcd's Go clients put all sorts of strings there, such as the whole URL in `etcdctl endpoint status`. Go's
 * server ignores it. Node's resets such a stream before any code sees it, and has no option against that.
 *
 * The new value is never longer than the old one. So HPACK's dynamic table (RFC 7541, §2.3.2) holds at least
 * the entries that the client expects, under the same indices.
 */

const prefaceBytes = 24
const headBytes = 9
/** A longer frame is a protocol error anyway. */
const payloadBytesMax = 16_384
const headersType = 1
const [padded, prioritized] = [0x8, 0x20]
const authorityIndex = 1
/** A string of one character. */
const replacement = Buffer.from('\x01a')

/** Filters the bytes that a client sends, starting with its preface. */
export class AuthorityFilter {
  /** How many of the next bytes pass through uninspected. */
  #passThroughBytes = prefaceBytes
  /** The beginning of a frame. */
  #partialFrame: Buffer | undefined

  /** Returns the bytes to forward. */
  push(chunk: Buffer): Buffer {
    const bytes =
      this.#partialFrame === undefined ? chunk : Buffer.concat([this.#partialFrame, chunk])
    const parts: Buffer[] = []
    let [from, at] = [0, this.#passThroughBytes]
    while (at + headBytes <= bytes.length) {
      const length = bytes.readUIntBE(at, 3)
      const end = at + headBytes + length
      if (bytes[at + 3] === headersType && length <= payloadBytesMax) {
        if (end > bytes.length) break
        const frame = replaceAuthority(bytes.subarray(at, end))
        if (frame !== undefined) {
          parts.push(bytes.subarray(from, at), frame)
          from = end
        }
      }
      at = end
    }
    this.#passThroughBytes = Math.max(0, at - bytes.length)
    this.#partialFrame = at < bytes.length ? bytes.subarray(at) : undefined
    const rest = bytes.subarray(from, at)
    return parts.length === 0 ? rest : Buffer.concat([...parts, rest])
  }
}

/** A HEADERS frame with the new authority; `undefined` if it has no literal one. */
function replaceAuthority(frame: Buffer): Buffer | undefined {
  const flags = frame[4] as number
  const end = frame.length - (flags & padded ? (frame[headBytes] ?? 0) : 0)
  let at = headBytes + (flags & padded ? 1 : 0) + (flags & prioritized ? 5 : 0)
  const integer = (bits: number): number => {
    const max = 2 ** bits - 1
    let value = (frame[at++] ?? 0) & max
    for (let factor = 1, continues = value === max; continues && at < end; factor *= 128) {
      const byte = frame[at++] as number
      value += (byte & 0x7f) * factor
      continues = byte >= 0x80
    }
    return value
  }
  const skipString = (): number => {
    const length = integer(7)
    at += length
    return length
  }
  for (;;) {
    if (!(at < end)) return undefined
    const first = frame[at] as number
    // An indexed field, or a new size of the table.
    if (first >= 0x80 || first >> 5 === 1) integer(first >= 0x80 ? 7 : 5)
    else {
      const name = integer(first >= 0x40 ? 6 : 4)
      if (name === 0) skipString()
      const from = at
      if (skipString() === 0 || name !== authorityIndex || !(at <= end)) continue
      const whole = Buffer.concat([frame.subarray(0, from), replacement, frame.subarray(at)])
      whole.writeUIntBE(whole.length - headBytes, 0, 3)
      return whole
    }
  }
}

import { opCodes } from './codes.ts'
import { MalformedError } from './jute.ts'

const nothing = Buffer.alloc(0)

/**
 * Splits the bytes of a connection into frames: a four-byte length, and then the payload. It keeps only what
 * has arrived, so a length alone costs no memory.
 */
export class Frames {
  #bytes: Buffer = nothing
  /** The bounds of the unconsumed bytes. */
  #start = 0
  #end = 0

  get buffered(): number {
    return this.#end - this.#start
  }

  /** The next four bytes as a string, which may be a four-letter word; `undefined` until they are there. */
  get word(): string | undefined {
    if (this.buffered < 4) return undefined
    return this.#bytes.toString('latin1', this.#start, this.#start + 4)
  }

  /** Whether the next frame is a ping, which has only an xid and its code. */
  get hasPing(): boolean {
    return this.buffered >= 12 && this.#bytes.readInt32BE(this.#start + 8) === opCodes.ping
  }

  push(chunk: Buffer): void {
    if (this.buffered === 0) return this.#use(chunk, chunk.length)
    if (this.#end + chunk.length > this.#bytes.length) {
      // Doubling keeps the copying linear, even if a frame arrives byte by byte.
      const larger = Buffer.allocUnsafe(2 * this.buffered + chunk.length)
      this.#use(larger, this.#bytes.copy(larger, 0, this.#start, this.#end))
    }
    this.#end += chunk.copy(this.#bytes, this.#end)
  }

  /**
   * Takes the next frame, without its length; `undefined` until it is whole. Later calls leave it unchanged.
   *
   * @throws {MalformedError} as soon as a length is negative or above `bytesMax`.
   */
  next(bytesMax: number): Buffer | undefined {
    if (this.buffered < 4) return undefined
    const length = this.#bytes.readInt32BE(this.#start)
    if (length < 0 || length > bytesMax) {
      throw new MalformedError(`a frame of ${length} bytes, and the limit is ${bytesMax}`)
    }
    if (this.buffered < 4 + length) return undefined
    const frame = this.#bytes.subarray(this.#start + 4, this.#start + 4 + length)
    this.#start += 4 + length
    if (this.buffered === 0) this.#use(nothing, 0)
    return frame
  }

  #use(bytes: Buffer, end: number): void {
    this.#bytes = bytes
    this.#start = 0
    this.#end = end
  }
}

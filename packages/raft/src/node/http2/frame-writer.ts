import type { Duplex } from 'node:stream'
import { frameFlags, frameHeadBytes, frameTypes, payloadBytesMax } from './frames.ts'
import { limits } from './limits.ts'

/** The sizes between which the buffer is kept from one write to the next. */
const bufferBytes = { min: 2048, max: 128 * 1024 }

/** Collects frames, and hands them to the socket in one write once the current callback and its promises have run. */
export class FrameWriter {
  readonly #socket: Duplex
  readonly #onRoom: () => void
  #buffer: Buffer = Buffer.allocUnsafeSlow(bufferBytes.min)
  /** The frames that wait for the next write are `buffer[from, to)`. The socket may still hold those before. */
  #from = 0
  #to = 0

  /** `onRoom` is called after the socket has taken a write that had made this writer full. */
  constructor(socket: Duplex, onRoom: () => void) {
    this.#socket = socket
    this.#onRoom = onRoom
  }

  /** The bytes that the operating system has not taken yet. */
  get unsentBytes(): number {
    return this.#to - this.#from + this.#socket.writableLength
  }

  /** Whether DATA frames must wait. */
  get isFull(): boolean {
    return this.unsentBytes >= limits.unsentDataBytes
  }

  write(type: number, flags: number, streamId: number, payload: Uint8Array): void {
    const { length } = payload
    this.#reserve(frameHeadBytes + length)
    const buffer = this.#buffer
    const at = this.#to
    if (at === this.#from) process.nextTick(this.flush)
    buffer.writeInt32BE((length << 8) | type, at)
    buffer[at + 4] = flags
    buffer.writeInt32BE(streamId, at + 5)
    buffer.set(payload, at + frameHeadBytes)
    this.#to = at + frameHeadBytes + length
  }

  /** Writes a frame whose payload is one 32-bit number. */
  writeNumber(type: number, streamId: number, value: number): void {
    const payload = Buffer.allocUnsafe(4)
    payload.writeUInt32BE(value)
    this.write(type, frameFlags.none, streamId, payload)
  }

  /** Writes a header block as a HEADERS frame, and as many CONTINUATION frames as it needs. */
  writeBlock(streamId: number, block: Uint8Array, endsStream: boolean): void {
    let type: number = frameTypes.headers
    let flags: number = endsStream ? frameFlags.endStream : frameFlags.none
    let rest = block
    for (; rest.length > payloadBytesMax; rest = rest.subarray(payloadBytesMax)) {
      this.write(type, flags, streamId, rest.subarray(0, payloadBytesMax))
      type = frameTypes.continuation
      flags = frameFlags.none
    }
    this.write(type, flags | frameFlags.endHeaders, streamId, rest)
  }

  readonly flush = (): void => {
    const socket = this.#socket
    if (this.#to > this.#from && socket.writable) {
      const onWritten = this.isFull ? this.#onWritten : undefined
      socket.write(this.#buffer.subarray(this.#from, this.#to), onWritten)
    }
    this.#from = this.#to
    if (this.#buffer.length > bufferBytes.max) this.#moveTo(bufferBytes.min)
    else if (socket.writableLength === 0) this.#from = this.#to = 0
  }

  /** A write may complete at once. Without the wait for a new turn, one fast reader would starve the event loop. */
  readonly #onWritten = (): void => void setImmediate(this.#onRoom)

  #reserve(bytes: number): void {
    if (this.#to + bytes <= this.#buffer.length) return
    this.#moveTo(Math.max(bufferBytes.min, 2 * (this.#to - this.#from + bytes)))
  }

  #moveTo(capacityBytes: number): void {
    const buffer = Buffer.allocUnsafeSlow(capacityBytes)
    this.#to = this.#buffer.copy(buffer, 0, this.#from, this.#to)
    this.#from = 0
    this.#buffer = buffer
  }
}

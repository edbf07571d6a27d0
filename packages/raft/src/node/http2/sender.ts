import type { Duplex } from 'node:stream'
import type { HeaderList } from './field.ts'
import { FrameWriter } from './frame-writer.ts'
import {
  defaultWindowBytes,
  demand,
  frameFlags,
  frameTypes,
  payloadBytesMax,
  windowBytesMax,
} from './frames.ts'
import { HpackEncoder } from './hpack/encoder.ts'
import { limits, RateLimit } from './limits.ts'

/** A stream that has something to send. */
export interface WaitingStream {
  /** Sends at most one DATA frame, and waits again if it has more. */
  takeTurn(): void
}

/** The sending side of a connection: its flow-control window, and the streams that wait for it or for the socket. */
export class Sender {
  readonly writer: FrameWriter
  readonly encoder: HpackEncoder = new HpackEncoder()
  readonly pings: RateLimit = new RateLimit(limits.pings, 'pings')
  /** In round-robin order. A stream that waits for its own window is not here. */
  readonly waiting: Set<WaitingStream> = new Set()
  #windowBytes = defaultWindowBytes

  /** `onRoom` is called when a congested socket has caught up. */
  constructor(socket: Duplex, onRoom: () => void) {
    this.writer = new FrameWriter(socket, onRoom)
  }

  /** The size of the longest DATA frame that may be sent now. */
  get roomBytes(): number {
    return this.writer.isFull ? 0 : Math.min(this.#windowBytes, payloadBytesMax)
  }

  sendHeaders(streamId: number, list: HeaderList, endsStream: boolean): void {
    this.writer.writeBlock(streamId, this.encoder.encode(list), endsStream)
  }

  /** `bytes.length <= roomBytes` */
  sendData(streamId: number, bytes: Uint8Array, endsStream: boolean): void {
    const flags = endsStream ? frameFlags.endStream : frameFlags.none
    this.#windowBytes -= bytes.length
    this.pings.add(1)
    this.writer.write(frameTypes.data, flags, streamId, bytes)
  }

  /** @throws {ConnectionError} if the window overflows. */
  widenWindow(bytes: number): void {
    this.#windowBytes += bytes
    demand(this.#windowBytes <= windowBytesMax, 'flowControl', "the connection's window overflows")
  }

  /** Gives the waiting streams their turns, while there is room. */
  serve(): void {
    for (const stream of this.waiting) {
      if (this.roomBytes === 0) return
      this.waiting.delete(stream)
      stream.takeTurn()
    }
  }
}

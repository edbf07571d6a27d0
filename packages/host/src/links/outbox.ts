import type { DropReason, Message } from '@lockstep/process'
import type { Codec } from '../codec.ts'
import type { Stage, Turn } from '../turn.ts'
import type { NumberedMessage } from './wire.ts'

/** The connection that an outbox writes to. */
export interface Sink {
  /** Writes a frame with this many messages. */
  write(frame: Uint8Array, messages: number): void
  /** The number of bytes written but not yet sent. */
  bufferedBytes(): number
  /** Prepares messages for a frame. Without this function they are sent unchanged. */
  prepare?(messages: readonly NumberedMessage[]): readonly NumberedMessage[]
  readonly codec: Codec
  /** The outbox writes at the end of this turn, in this stage. */
  readonly turn: Turn
  readonly stage: Stage
}

/** Why a message could never be sent, whatever the state of the link. */
type Unsendable = 'it is not plain data' | 'it is too large'

/**
 * Called with a dropped message. `why` is given if the message itself is the reason: then the same message
 * would be dropped again.
 */
export type OnDropped = (
  message: Message,
  number: number,
  reason: DropReason,
  why?: Unsendable,
) => void

export interface OutboxLimits {
  /** The size limit of a frame, and so of a message. */
  readonly messageBytesMax: number
  /** New messages are dropped while more than this is queued. */
  readonly queueBytesMax: number
}

const messagesPerFrameMax = 512

/**
 * Collects the messages of one turn for one receiver and sends them as one frame.
 *
 * Messages that do not fit or cannot be encoded are dropped, and `onDropped` is called. So memory
 * stays bounded even if the receiver is slow, and a bad message harms no other one.
 */
export class Outbox {
  readonly #sink: Sink
  readonly #limits: OutboxLimits
  readonly #onDropped: OnDropped
  #batch: NumberedMessage[] = []
  #scheduled = false

  constructor(sink: Sink, limits: OutboxLimits, onDropped: OnDropped) {
    this.#sink = sink
    this.#limits = limits
    this.#onDropped = onDropped
  }

  push(number: number, message: Message): void {
    if (this.#sink.bufferedBytes() > this.#limits.queueBytesMax) {
      this.#onDropped(message, number, 'refused')
      return
    }
    this.#batch.push([number, message])
    if (this.#batch.length === messagesPerFrameMax) return this.#flush()
    if (this.#scheduled) return
    this.#scheduled = true
    this.#sink.turn.atEnd(this.#sink.stage, this.#endTurn)
  }

  /** Drops the messages that are not sent yet. */
  clear(reason: DropReason): void {
    const batch = this.#batch
    this.#batch = []
    for (const [number, message] of batch) this.#onDropped(message, number, reason)
  }

  readonly #endTurn = (): void => {
    this.#scheduled = false
    this.#flush()
  }

  #flush(): void {
    if (this.#batch.length === 0) return
    const batch = this.#batch
    this.#batch = []
    this.#write(batch)
  }

  #write(batch: readonly NumberedMessage[]): void {
    const frame = this.#tryEncode(batch)
    if (frame !== undefined && frame.length <= this.#limits.messageBytesMax)
      return this.#sink.write(frame, batch.length)
    const [only] = batch
    if (only !== undefined && batch.length === 1) {
      const why = frame === undefined ? 'it is not plain data' : 'it is too large'
      return this.#onDropped(only[1], only[0], 'refused', why)
    }
    const half = batch.length >> 1
    this.#write(batch.slice(0, half))
    this.#write(batch.slice(half))
  }

  /** Returns `undefined` if a message holds something that is not plain data, such as a cycle. */
  #tryEncode(batch: readonly NumberedMessage[]): Uint8Array | undefined {
    try {
      return this.#sink.codec.encode(this.#sink.prepare?.(batch) ?? batch)
    } catch {
      return undefined
    }
  }
}

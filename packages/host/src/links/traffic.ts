/** Traffic counters since the node started or first learnt of the peer. */
export interface Traffic {
  readonly sentMessages: number
  readonly sentBytes: number
  readonly receivedMessages: number
  readonly receivedBytes: number
}

/** Counts the traffic of one or several links. */
export class TrafficCount {
  readonly #counts = { sentMessages: 0, sentBytes: 0, receivedMessages: 0, receivedBytes: 0 }

  sent(messages: number, bytes: number): void {
    this.#counts.sentMessages += messages
    this.#counts.sentBytes += bytes
  }

  received(messages: number, bytes: number): void {
    this.#counts.receivedMessages += messages
    this.#counts.receivedBytes += bytes
  }

  /** The counts so far. */
  get total(): Traffic {
    return { ...this.#counts }
  }
}

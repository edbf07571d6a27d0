/** Traffic counters since the node started or first learnt of the peer. */
export interface Traffic {
  readonly sentMessages: number
  readonly sentBytes: number
  readonly receivedMessages: number
  readonly receivedBytes: number
}

/** Counts the traffic of one or several links. */
export class TrafficCount {
  #sentMessages = 0
  #sentBytes = 0
  #receivedMessages = 0
  #receivedBytes = 0

  sent(messages: number, bytes: number): void {
    this.#sentMessages += messages
    this.#sentBytes += bytes
  }

  received(messages: number, bytes: number): void {
    this.#receivedMessages += messages
    this.#receivedBytes += bytes
  }

  /** The counts so far. */
  get total(): Traffic {
    return {
      sentMessages: this.#sentMessages,
      sentBytes: this.#sentBytes,
      receivedMessages: this.#receivedMessages,
      receivedBytes: this.#receivedBytes,
    }
  }
}

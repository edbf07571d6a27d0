import type { Milliseconds } from '@lockstep/process'

/** The statistics that the four-letter words report, for a server or for one connection. */
export class Traffic {
  received = 0
  sent = 0
  #responses = 0
  #latencySum = 0
  #latencyMin = 0
  #latencyMax = 0

  get latency(): { readonly min: number; readonly avg: number; readonly max: number } {
    const avg = this.#latencySum / Math.max(1, this.#responses)
    return { min: this.#latencyMin, avg, max: this.#latencyMax }
  }

  recordResponse(latency: Milliseconds): void {
    this.sent++
    this.#latencyMin = this.#responses++ === 0 ? latency : Math.min(this.#latencyMin, latency)
    this.#latencyMax = Math.max(this.#latencyMax, latency)
    this.#latencySum += latency
  }

  reset(): void {
    this.received = this.sent = this.#responses = 0
    this.#latencySum = this.#latencyMin = this.#latencyMax = 0
  }
}

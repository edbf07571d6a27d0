import type { LiveAdjustment } from '../../session/live-plan-protocol.ts'
import type { Send } from '../../session/run.ts'

const listedMax = 50

/** Keeps the pages informed of all that a live run had to scale, or could not do. */
export class AdjustmentList {
  readonly #send: Send
  /** By their JSON, so that each is listed once. */
  readonly #all = new Map<string, LiveAdjustment>()

  constructor(send: Send) {
    this.#send = send
  }

  add(...adjustments: readonly LiveAdjustment[]): void {
    const before = this.#all.size
    for (const one of adjustments) this.#all.set(JSON.stringify(one), one)
    if (this.#all.size === before) return
    const listed = [...this.#all.values()].slice(0, listedMax)
    this.#send({
      type: 'adjustments',
      adjustments: listed,
      omitted: this.#all.size - listed.length,
    })
  }
}

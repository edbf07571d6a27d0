/** The time of a modelled deployment: seeded latencies, and one stall. */
import { VirtualTime } from '@lockstep/testing/virtual-time'

const epochMs = Date.UTC(2027, 0, 1)

export class Machine {
  #time = new VirtualTime()
  #state
  #stall
  #events = 0
  #thawsAt = 0

  /** With a `stall`, its `party` stands still for `ms` from the statement with the number `at`, and again after `every` so many. `machine` means all parties. */
  constructor({ seed = 1, stall }) {
    this.#state = seed
    this.#stall = stall
  }

  /** The clock of `search`, `servers`, or `service` and `replica 0`. Its sleeps do not end while such a party is stalled. */
  clockOf(...parties) {
    const time = this.#time
    const isAffected = [...parties, 'machine'].includes(this.#stall?.party)
    const sleep = async (ms, options) => {
      await time.sleep(ms, options)
      if (time.elapsed() < this.#thawsAt) await time.sleep(this.#thawsAt - time.elapsed(), options)
    }
    return {
      elapsed: () => time.elapsed(),
      wall: () => epochMs + Math.floor(time.elapsed()),
      sleep: isAffected ? sleep : (ms, options) => time.sleep(ms, options),
    }
  }

  onStatement() {
    const { at, every = Infinity, ms } = this.#stall ?? {}
    if (++this.#events >= at && (this.#events - at) % every === 0)
      this.#thawsAt = this.#time.elapsed() + ms
  }

  /** Between half of `ms` and one and a half times it. */
  about(ms) {
    this.#state = (Math.imul(this.#state, 1_664_525) + 1_013_904_223) >>> 0
    return ms * (0.5 + this.#state / 2 ** 32)
  }

  /** Lets time pass until the work has ended. It rejects if that takes an hour. */
  async finish(work) {
    let hasEnded = false
    const ended = () => void (hasEnded = true)
    work.then(ended, ended)
    for (let seconds = 0; seconds < 3_600; seconds++) {
      await this.#time.run(1_000)
      if (hasEnded) return work
    }
    throw new Error('The search does not end')
  }
}

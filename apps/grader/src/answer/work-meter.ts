import { SubmissionError } from './submission-error.ts'

/** The limit on loop iterations, and on calls, per step. Reaching either takes a few milliseconds. */
const perStepMax = 3_000_000
/** The limit on iterations and calls for the first stages together, and for each later run. */
const totalMax = 1_000_000_000
/** A simulator step costs about this many iterations. */
const stepWeight = 1_000
const heartbeatEvery = 1_000_000

/** Meters a submission's work. The limits are counts, not times, so machine load cannot change a result. */
export class WorkMeter {
  readonly #fail: (error: SubmissionError) => never
  readonly #onHeartbeat: () => void
  #iterations = 0
  #calls = 0
  #total = 0
  #sinceHeartbeat = 0
  #loopLine = 0
  #exceeded: SubmissionError | undefined

  constructor(fail: (error: SubmissionError) => never, onHeartbeat: () => void) {
    this.#fail = fail
    this.#onHeartbeat = onHeartbeat
  }

  reset(): void {
    this.#total = 0
    this.#exceeded = undefined
  }

  stepped(): void {
    this.#iterations = 0
    this.#calls = 0
    this.#advance(stepWeight)
  }

  looped(line: number): void {
    this.#loopLine = line
    this.#iterations++
    this.#count(line)
  }

  called(line: number): void {
    this.#calls++
    this.#count(line)
  }

  #count(line: number): void {
    this.#advance(1)
    if (++this.#total > totalMax)
      this.#exceeded ??= new SubmissionError({ say: 'too-much-work' }, line)
    if (this.#iterations > perStepMax || this.#calls > perStepMax) {
      // A loop that calls functions reaches the limit of calls first.
      this.#exceeded ??=
        this.#iterations > perStepMax / 1_000
          ? new SubmissionError({ say: 'endless-loop' }, this.#loopLine)
          : new SubmissionError({ say: 'endless-calls', count: perStepMax }, line)
    }
    if (this.#exceeded !== undefined) this.#fail(this.#exceeded)
  }

  #advance(amount: number): void {
    this.#sinceHeartbeat += amount
    if (this.#sinceHeartbeat < heartbeatEvery) return
    this.#sinceHeartbeat = 0
    this.#onHeartbeat()
  }
}

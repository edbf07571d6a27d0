import { Mistake } from './mistake.ts'

/** The most rounds of loops, and the most calls, within one step. Either takes some milliseconds. */
const perStepMax = 3_000_000
/** The most rounds and calls of a whole grading. */
const totalMax = 1_000_000_000
/** A step of the simulator takes about as long as this many rounds. */
const stepWeight = 1_000
const signOfLifeEvery = 1_000_000

/** Counts what an answer does. The limits are counts and not times, so a busy machine changes no result. */
export class Work {
  readonly #fail: (mistake: Mistake) => never
  readonly #onSignOfLife: () => void
  #rounds = 0
  #calls = 0
  #total = 0
  #sinceSign = 0
  #loopLine = 0
  #exceeded: Mistake | undefined

  constructor(fail: (mistake: Mistake) => never, onSignOfLife: () => void) {
    this.#fail = fail
    this.#onSignOfLife = onSignOfLife
  }

  stepped(): void {
    this.#rounds = 0
    this.#calls = 0
    this.#pass(stepWeight)
  }

  looped(line: number): void {
    this.#loopLine = line
    this.#rounds++
    this.#count(line)
  }

  called(line: number): void {
    this.#calls++
    this.#count(line)
  }

  #count(line: number): void {
    this.#pass(1)
    if (++this.#total > totalMax) this.#exceeded ??= new Mistake({ say: 'too-much-work' }, line)
    if (this.#rounds > perStepMax || this.#calls > perStepMax) {
      // A loop that calls functions reaches the limit of calls first.
      this.#exceeded ??=
        this.#rounds > perStepMax / 1_000
          ? new Mistake({ say: 'endless-loop' }, this.#loopLine)
          : new Mistake({ say: 'endless-calls', count: perStepMax }, line)
    }
    if (this.#exceeded !== undefined) this.#fail(this.#exceeded)
  }

  #pass(amount: number): void {
    this.#sinceSign += amount
    if (this.#sinceSign < signOfLifeEvery) return
    this.#sinceSign = 0
    this.#onSignOfLife()
  }
}

import type { Reply, Statement } from '../statement.ts'
import { outlineOf } from './replies.ts'

const cycleLengthMax = 8

interface Attempt {
  readonly statement: Statement
  /** The text without tokens and times. Short numbers stay, so a loop over items is no cycle. */
  readonly text: string
  readonly outline: string
  readonly at: number
}

/** Statements that an actor is about to repeat. */
export interface Cycle {
  readonly name: string
  /** How often they have run in a row, with the same replies. */
  readonly rounds: number
  readonly ms: number
}

/** Finds the cycle in one actor's statements, such as the attempts of a spin lock. */
export class CycleDetector {
  readonly #attempts: Attempt[] = []
  /** The attempts from here on have seen the data as it is now. */
  #currentFrom = 0

  /** The tables and keys of the latest statements. */
  get names(): readonly string[] {
    return this.#attempts
      .slice(-cycleLengthMax)
      .flatMap(({ statement }) => [...statement.reads, ...statement.writes])
  }

  /** Returns whether it repeats a recent statement, with the same reply. */
  record(statement: Statement, reply: Reply | undefined, at: number): boolean {
    const [text, outline] = [masked(statement), outlineOf(reply)]
    const attempt = { statement, text, outline, at }
    const isRepeat = this.#attempts.slice(-cycleLengthMax).some((one) => isSame(one, attempt))
    this.#attempts.push(attempt)
    return isRepeat
  }

  /** Called when the data has changed, so that another attempt can end differently. */
  invalidate(): void {
    this.#currentFrom = this.#attempts.length
  }

  cycleBefore(next: Statement): Cycle | undefined {
    const attempts = this.#attempts.slice(this.#currentFrom).toReversed()
    const text = masked(next)
    const length = attempts.slice(0, cycleLengthMax).findIndex((one) => one.text === text) + 1
    if (length === 0) return undefined
    let count = length
    while (isSame(attempts[count], attempts[count - length])) count++
    const parts = attempts.slice(0, length).map((one) => `${one.statement.shape} ${one.outline}`)
    return {
      name: parts.join('\n'),
      rounds: Math.floor(count / length),
      ms: (attempts[0]?.at ?? 0) - (attempts[count - 1]?.at ?? 0),
    }
  }
}

function isSame(a: Attempt | undefined, b: Attempt | undefined): boolean {
  return a !== undefined && a.text === b?.text && a.outline === b.outline
}

function masked({ store, shape, text, reads, writes }: Statement): string {
  const whole = store === 'redis' ? [shape, ...reads, ...writes].join(' ') : text
  return withoutIds(whole)
}

/** Masks tokens, times and long ids, which differ from run to run. */
export function withoutIds(text: string): string {
  return text.replaceAll(/[\w.:-]{8,}/g, (word) => (/\d.*\d.*\d/.test(word) ? '#' : word))
}

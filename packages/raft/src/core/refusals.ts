import type { Marking } from './marks.ts'

/** Why a message was refused. */
export type Refusal =
  | 'malformed'
  | 'not a member'
  | 'of another cluster'
  | 'of an older version'
  | 'a leap in terms'
  | 'a second leader of the term'
  | 'answers a message that was never sent'
  | 'contradicts a committed entry'
  | 'a damaged snapshot'

/** Counts the messages that were refused, by reason. What peers send never throws. */
export class Refusals {
  readonly #context: Marking
  readonly #counts = new Map<Refusal, number>()

  constructor(context: Marking) {
    this.#context = context
  }

  refuse(reason: Refusal): void {
    this.#counts.set(reason, (this.#counts.get(reason) ?? 0) + 1)
    this.#context.mark('refused a message', { reason })
  }

  /** The counts as plain data. */
  view(): Readonly<Record<string, number>> {
    return Object.fromEntries(this.#counts)
  }
}

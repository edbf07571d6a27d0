import type { MarkContext } from './marks.ts'

export const refusalReasons = [
  'malformed',
  'not a member',
  'of another cluster',
  'of an older version',
  'a leap in terms',
  'a second leader of the term',
  'answers a message that was never sent',
  'contradicts a committed entry',
  'a damaged snapshot',
] as const

/** Why a message was refused. */
export type Refusal = (typeof refusalReasons)[number]

/** Counts rejected messages by reason. Input from peers never throws. */
export class Refusals {
  readonly #context: MarkContext
  readonly #counts = new Map<Refusal, number>()

  constructor(context: MarkContext) {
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

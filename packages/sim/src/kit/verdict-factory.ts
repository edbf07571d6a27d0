import type { Fact, Verdict } from '@lockstep/process'
import type { InvariantViolation } from '../lab/invariant-violation.ts'
import type { Speaker } from '../lab/speaker.ts'

/** Builds the results of checkers and invariants, each with a fact and its sentence. */
export class VerdictFactory {
  readonly #speaker: Speaker

  constructor(speaker: Speaker) {
    this.#speaker = speaker
  }

  holds(fact: Fact): Verdict {
    return { is: 'holds', ...this.#speaker.stated(fact) }
  }

  unknown(by: string, fact: Fact): Verdict {
    return { is: 'unknown', by, ...this.#speaker.stated(fact) }
  }

  violated(by: string, fact: Fact, operations: readonly number[]): Verdict {
    return { is: 'violated', by, ...this.#speaker.stated(fact), operations }
  }

  broken(invariant: string, fact: Fact): InvariantViolation {
    return { invariant, ...this.#speaker.stated(fact) }
  }
}

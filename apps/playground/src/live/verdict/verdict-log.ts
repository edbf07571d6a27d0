import type { History, NodeId, Verdict } from '@lockstep/process'
import { type Lab, worstOf } from '@lockstep/sim'
import { livenessVerdict } from '@lockstep/sim/internal'
import type { RuleVerdict } from '../../session/system.ts'
import { type Check, historyAt } from './check.ts'

const liveness = 'liveness'

/** Runs one of the lab's checkers, by its index. */
export type RunChecker = (index: number, check: Check) => Promise<Verdict | undefined>

/**
 * The verdicts on a growing history. A violation stays, although a later check might miss it: a search can give up,
 * and later final reads can succeed.
 */
export class VerdictLog {
  readonly #lab: Lab
  readonly #runChecker: RunChecker
  readonly #violations = new Map<string, RuleVerdict>()
  /** The checks that first found a violation. */
  readonly #decisive: Check[] = []
  #last: Check = { events: 0 }
  #verdicts: readonly RuleVerdict[] = []

  constructor(lab: Lab, runChecker: RunChecker) {
    this.#lab = lab
    this.#runChecker = runChecker
  }

  get last(): Check {
    return this.#last
  }

  /** The verdicts of the last check, each with the name of its checker. */
  get verdicts(): readonly RuleVerdict[] {
    return this.#verdicts
  }

  /** That all clients finished says nothing about safety, so liveness alone never makes a run hold. */
  get verdict(): RuleVerdict {
    return worstOf(this.#verdicts.filter(({ is, rule }) => rule !== liveness || is !== 'holds'))
  }

  /** The checks that give the same verdicts when they are repeated in this order. */
  get checks(): readonly Check[] {
    return [...new Set([...this.#decisive, this.#last])]
  }

  /** Only one check may run at a time. */
  async check(history: History, check: Check): Promise<void> {
    const found: RuleVerdict[] = []
    for (const [index, { name }] of this.#lab.judges.entries()) {
      const verdict = this.#violations.get(name) ?? (await this.#runChecker(index, check))
      if (verdict !== undefined) found.push({ ...verdict, rule: name })
    }
    const progress =
      this.#violations.get(liveness) ??
      (check.finalFrom === undefined ? undefined : livenessOf(historyAt(history, check)))
    if (progress !== undefined) found.push({ ...progress, rule: liveness })
    const before = this.#violations.size
    for (const verdict of found)
      if (verdict.is === 'violated') this.#violations.set(verdict.rule ?? '', verdict)
    if (this.#violations.size > before) this.#decisive.push(check)
    this.#last = check
    // Before the first response, nothing has been shown to hold.
    const firstResponse = history.findIndex(({ type }) => type === 'ok')
    const hasEvidence = firstResponse >= 0 && firstResponse < check.events
    this.#verdicts = found.filter(({ is }) => hasEvidence || is !== 'holds')
  }
}

function livenessOf(history: History): Verdict {
  const open = new Map<number, NodeId>()
  for (const { type, id, client } of history) {
    if (type === 'invoke') open.set(id, client.replace(/\..*/, ''))
    else open.delete(id)
  }
  return livenessVerdict(history, { unfinished: [...new Set(open.values())], steps: 0 })
}

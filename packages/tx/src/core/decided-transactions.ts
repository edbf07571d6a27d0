import { assert } from '@lockstep/process'
import type { DecidedBranch, Decision, DecisionLog } from './decision-log.ts'
import type { BranchEnd } from './resource.ts'
import { TxError } from './tx-error.ts'

interface Entry {
  readonly decision: Decision
  /** Each branch's outcome, by resource. A branch without one must still be told to commit. */
  readonly ends: Map<string, BranchEnd>
}

/** The transactions whose commit is in the log, until every participant has committed. */
export class DecidedTransactions {
  readonly #log: DecisionLog
  readonly #entries: Map<string, Entry>

  constructor(log: DecisionLog, decisions: readonly Decision[]) {
    this.#log = log
    this.#entries = new Map(
      decisions.map((decision) => [
        decision.transaction,
        { decision, ends: new Map(Object.entries(decision.ends ?? {})) },
      ]),
    )
  }

  get ids(): readonly string[] {
    return [...this.#entries.keys()]
  }

  get count(): number {
    return this.#entries.size
  }

  /** The decisions, each with what is known of its branches. */
  get all(): readonly Decision[] {
    return Array.from(this.#entries.values(), ({ decision, ends }) => ({
      ...decision,
      ends: Object.fromEntries(ends),
    }))
  }

  has(transaction: string): boolean {
    return this.#entries.has(transaction)
  }

  /** Whether the log holds the decision, and no last resource can make it void any more. */
  isCertain(transaction: string): boolean {
    const entry = this.#entries.get(transaction)
    return entry !== undefined && entry.decision.last === undefined
  }

  add(decision: Decision): void {
    this.#entries.set(decision.transaction, { decision, ends: new Map() })
  }

  /** The last-resource branches in one resource whose outcome is unknown. */
  lastBranchesIn(resource: string): readonly (DecidedBranch & { readonly transaction: string })[] {
    return Array.from(this.#entries.values()).flatMap(({ decision: { last, transaction } }) =>
      last?.resource === resource ? [{ ...last, transaction }] : [],
    )
  }

  /** Records the last resource's outcome. After a rollback the decision is void. */
  recordLastOutcome(transaction: string, end: BranchEnd): void {
    const decision = this.#entries.get(transaction)?.decision
    if (decision?.last === undefined) return
    if (end === 'committed') this.add({ transaction, branches: decision.branches })
    else if (end === 'rolled-back') this.#remove(transaction)
  }

  /** The branches in one resource that must still commit. */
  uncommittedIn(resource: string): readonly (DecidedBranch & { readonly transaction: string })[] {
    const certain = [...this.#entries.values()].filter(
      ({ decision }) => decision.last === undefined,
    )
    return certain.flatMap(({ decision, ends }) =>
      decision.branches
        .filter((branch) => branch.resource === resource && !ends.has(resource))
        .map((branch) => ({ ...branch, transaction: decision.transaction })),
    )
  }

  /**
   * Records a branch's outcome. The log forgets the transaction once all branches have committed.
   *
   * Any other outcome is heuristic. Then this resolves when the log holds that fact, and it stays there until
   * `forget`.
   */
  async ended(transaction: string, resource: string, end: BranchEnd): Promise<void> {
    const entry = this.#entries.get(transaction)
    if (entry === undefined || end === 'open' || entry.ends.has(resource)) return
    const { decision, ends } = entry
    assert(decision.last === undefined, 'no branch is told to commit before the last resource has')
    ends.set(resource, end)
    if (ends.size < decision.branches.length) return
    if ([...ends.values()].every((one) => one === 'committed')) this.#remove(transaction)
    else await this.#log.save({ ...decision, ends: Object.fromEntries(ends) })
  }

  /**
   * Removes a transaction with a heuristic outcome.
   *
   * @throws {TxError} `no-such-transaction` if there is none, or if it can still be completed.
   */
  forget(transaction: string): void {
    const entry = this.#entries.get(transaction)
    if (entry === undefined || entry.ends.size < entry.decision.branches.length) {
      const text = `there is no damaged transaction '${transaction}'`
      throw new TxError('no-such-transaction', text)
    }
    this.#remove(transaction)
  }

  #remove(transaction: string): void {
    this.#entries.delete(transaction)
    this.#log.remove(transaction)
  }
}

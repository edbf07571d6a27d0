import type { CoordinatorEvents } from './coordinator-events.ts'
import type { DecidedTransactions } from './decided-transactions.ts'
import { parseBranchName } from './branch-name.ts'
import type { BranchEnd, BranchKey, Resource } from './resource.ts'
import type { RecoverySnapshot, TxRules } from './rules.ts'
import { traced, type Tracer } from './tracing.ts'
import { parseBranch, prefixOf } from './transaction-id.ts'
import { TxError } from './tx-error.ts'

/** The number of branches that recovery resolves concurrently. */
const concurrency = 16
/** If a downstream resource hangs, a service responds only at its timeout, though its own branches have ended. */
const serviceConcurrency = 256

interface FoundBranch extends BranchKey {
  readonly transaction: string
}

/** The result of recovery in one resource. */
export interface Recovered {
  readonly committed: number
  readonly rolledBack: number
  /** The unresolved branches, and the downstream resources that did not respond. Recovery retries them. */
  readonly failed: number
}

/** The context for recovering one resource's in-doubt branches. */
export interface Recovery {
  readonly name: string
  readonly resource: Resource
  /** The names of all resources. Several of them can be in one database. */
  readonly names: Pick<ReadonlySet<string>, 'has'>
  readonly decided: DecidedTransactions
  readonly rules: TxRules
  readonly observer: CoordinatorEvents
  readonly tracer: Tracer | undefined
}

/**
 * Scans a resource once. Forward recovery repeats each commit that the log holds. Backward recovery rolls
 * back what is prepared and has no decision.
 *
 * `known` must be from before this call. A branch that is prepared later can then never be mistaken for an
 * abandoned one.
 */
export async function recoverOnce(
  { name, resource, names, decided, rules, observer, tracer }: Recovery,
  known: RecoverySnapshot,
): Promise<Recovered> {
  const unreached: unknown[] = []
  const found = await resource.prepared(prefixOf(known.coordinator), (error) =>
    unreached.push(error),
  )
  const isAbandoned = ({ transaction }: FoundBranch): boolean =>
    known.committed.has(transaction) && !known.active.has(transaction)
  const ended = { committed: 0, 'rolled-back': 0 }
  const finish = async (
    { transaction, ...branch }: FoundBranch,
    decision: 'commit' | 'rollback',
  ): Promise<BranchEnd> => {
    const attributes = { transaction, resource: name, decision }
    const end = await traced(tracer, 'recover', attributes, () => resource.finish(branch, decision))
    const wanted = decision === 'commit' ? 'committed' : 'rolled-back'
    if (end === wanted) {
      ended[wanted]++
      observer.recovered(transaction, name, wanted)
    }
    return end
  }
  const lasts = await failuresOf(
    decided.lastBranchesIn(name).filter(isAbandoned),
    async (branch) => {
      decided.recordLastOutcome(branch.transaction, await resource.endOf(branch))
    },
  )
  const forward = await failuresOf(
    decided.uncommittedIn(name).filter(isAbandoned),
    async (branch) => {
      const end = await finish(branch, 'commit')
      if (end === 'rolled-back' || end === 'unknown')
        observer.damaged(branch.transaction, name, end)
      await decided.ended(branch.transaction, name, end)
    },
  )
  // Another resource or a service in the same database resolves its own branches, in its own way.
  const isOfAnother = (owner: string): boolean =>
    owner !== name && (names.has(owner) || parseBranchName(owner) !== undefined)
  const unknown: string[] = []
  const orphans = found.flatMap((id): readonly FoundBranch[] => {
    const parsed = parseBranch(id)
    if (parsed === undefined || isOfAnother(parsed.resource)) return []
    const { transaction } = parsed
    if (rules.mayRollBack(transaction, parsed.id, known)) return [{ id, evidence: '', transaction }]
    if (!known.lives.has(parsed.id.life) && !known.committed.has(transaction)) unknown.push(id)
    return []
  })
  const backward = await failuresOf(
    orphans,
    (branch) => finish(branch, 'rollback'),
    resource.isComposite === true ? serviceConcurrency : concurrency,
  )
  const failures: readonly Failure[] = [
    ...unreached.map((error) => ({ error })),
    ...lasts,
    ...forward,
    ...backward,
    ...unknown.map((id) => ({ error: unknownIncarnationError(id) })),
  ]
  for (const { error, transaction } of failures) observer.failed(name, error, transaction)
  return { committed: ended.committed, rolledBack: ended['rolled-back'], failed: failures.length }
}

function unknownIncarnationError(branch: string): TxError {
  const text = `${branch} stays prepared, because this log does not know the process that began it. Restore the log that it wrote, or end the branch by hand`
  return new TxError('no-such-transaction', text)
}

interface Failure {
  readonly error: unknown
  readonly transaction?: string
}

/** Handles all branches, `count` at a time, and returns the failures. One does not stop the others. */
async function failuresOf<Item extends { readonly transaction: string }>(
  items: readonly Item[],
  handle: (item: Item) => Promise<unknown>,
  count = concurrency,
): Promise<readonly Failure[]> {
  const failures: Failure[] = []
  for (let at = 0; at < items.length; at += count) {
    const batch = items.slice(at, at + count)
    const results = await Promise.allSettled(batch.map(handle))
    for (const [index, { transaction }] of batch.entries()) {
      const result = results[index]
      if (result?.status === 'rejected') failures.push({ error: result.reason, transaction })
    }
  }
  return failures
}

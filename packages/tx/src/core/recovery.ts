import type { DecidedTransactions } from './decided.ts'
import type { TxObserver } from './observer.ts'
import { parsePart } from './part-name.ts'
import type { BranchEnd, BranchKey, Resource } from './resource.ts'
import type { Knowledge, TxRules } from './rules.ts'
import { traced, type Tracer } from './tracing.ts'
import { parseBranch, prefixOf } from './transaction-id.ts'
import { TxError } from './tx-error.ts'

/** The number of parts that end at the same time. */
const atOnce = 16
/** A service answers a rollback only at its timeout if any resource behind it hangs, although its own parts have ended. */
const atOnceInService = 256

interface FoundBranch extends BranchKey {
  readonly transaction: string
}

/** What recovery did in one resource. */
export interface Recovered {
  readonly committed: number
  readonly rolledBack: number
  /** Parts that the resource could not end now, and resources behind it that did not answer. Recovery tries again. */
  readonly failed: number
}

/** Ends what crashes and lost answers left behind in one resource. */
export interface Recovery {
  readonly name: string
  readonly resource: Resource
  /** The names of all resources. Several of them can be in one database. */
  readonly names: Pick<ReadonlySet<string>, 'has'>
  readonly decided: DecidedTransactions
  readonly rules: TxRules
  readonly observer: Required<TxObserver>
  readonly tracer: Tracer | undefined
}

/**
 * Looks once at a resource. Forward recovery repeats each commit that the log holds. Backward recovery
 * rolls back what is prepared and has no decision.
 *
 * `known` must be from before this call. A part that is prepared later can then never be taken for
 * one that was left behind.
 */
export async function recoverOnce(
  { name, resource, names, decided, rules, observer, tracer }: Recovery,
  known: Knowledge,
): Promise<Recovered> {
  const unreached: unknown[] = []
  const found = await resource.prepared(prefixOf(known.coordinator), (error) =>
    unreached.push(error),
  )
  const isLeftBehind = ({ transaction }: FoundBranch): boolean =>
    known.committed.has(transaction) && !known.active.has(transaction)
  const ended = { committed: 0, 'rolled-back': 0 }
  const finish = async (
    { transaction, ...branch }: FoundBranch,
    decision: 'commit' | 'rollback',
  ): Promise<BranchEnd> => {
    const about = { transaction, resource: name, decision }
    const end = await traced(tracer, 'recover', about, () => resource.finish(branch, decision))
    const wanted = decision === 'commit' ? 'committed' : 'rolled-back'
    if (end === wanted) {
      ended[wanted]++
      observer.recovered(transaction, name, wanted)
    }
    return end
  }
  const lasts = await failuresOf(decided.lastIn(name).filter(isLeftBehind), async (branch) => {
    decided.lastEnded(branch.transaction, await resource.endOf(branch))
  })
  const forward = await failuresOf(decided.waitingIn(name).filter(isLeftBehind), async (branch) => {
    const end = await finish(branch, 'commit')
    if (end === 'rolled-back' || end === 'unknown') observer.damaged(branch.transaction, name, end)
    await decided.ended(branch.transaction, name, end)
  })
  // Another resource or a service in the same database ends its own parts, in its own way.
  const isOfAnother = (owner: string): boolean =>
    owner !== name && (names.has(owner) || parsePart(owner) !== undefined)
  const unknown: string[] = []
  const left = found.flatMap((id): readonly FoundBranch[] => {
    const parsed = parseBranch(id)
    if (parsed === undefined || isOfAnother(parsed.resource)) return []
    const { transaction } = parsed
    if (rules.mayRollBack(transaction, parsed.id, known)) return [{ id, evidence: '', transaction }]
    if (!known.lives.has(parsed.id.life) && !known.committed.has(transaction)) unknown.push(id)
    return []
  })
  const backward = await failuresOf(
    left,
    (branch) => finish(branch, 'rollback'),
    resource.isComposite === true ? atOnceInService : atOnce,
  )
  const failures = [...unreached, ...lasts, ...forward, ...backward, ...unknown.map(ofAnotherLog)]
  for (const error of failures) observer.failed(name, error)
  return { committed: ended.committed, rolledBack: ended['rolled-back'], failed: failures.length }
}

function ofAnotherLog(branch: string): TxError {
  const text = `${branch} stays prepared, because this log does not know the process that began it. Restore the log that it wrote, or end the branch by hand`
  return new TxError('no-such-transaction', text)
}

/** Handles all items, some at the same time. One that fails does not stop the others. */
async function failuresOf<Item>(
  items: readonly Item[],
  handle: (item: Item) => Promise<unknown>,
  count = atOnce,
): Promise<readonly unknown[]> {
  const failures: unknown[] = []
  for (let at = 0; at < items.length; at += count) {
    const results = await Promise.allSettled(items.slice(at, at + count).map(handle))
    for (const one of results) if (one.status === 'rejected') failures.push(one.reason)
  }
  return failures
}

/**
 * The way back after a majority of the disks is lost for good: a survivor founds a new cluster with
 * its own log.
 *
 * The algorithm itself has no such way. No node may commit anything without a majority, so a person
 * has to decide that the others never come back. The survivor keeps every entry of its log, also
 * those that it did not know to be committed. Entries that only the lost nodes had are gone, and
 * nobody can tell how many there were.
 *
 * The new cluster gets a new founding. The other nodes must never start from their old disks again:
 * two of them could still be a majority of the old cluster.
 */
import type { NodeId, RecoveredState } from '@lockstep/process'
import type { Configuration } from './configuration.ts'
import { Log } from './log.ts'
import { PersistentState, type WalEntry } from './persistent-state.ts'
import type { SavedSnapshot } from './snapshot.ts'
import { asIndex, asTerm, type LogIndex, noIndex, type Term } from './term.ts'
import { timeOf } from './versions.ts'

/** What a survivor writes to its disk to found a new cluster, and what its disk held before. */
export interface Refounding {
  /** Records for the end of its write-ahead log, in this order. */
  readonly records: readonly WalEntry[]
  /** The last entry of the old log. Of several survivors, the one with the highest term and then the highest index has the most. */
  readonly last: LogIndex
  readonly lastTerm: Term
  /** The members of the old cluster, as far as this node knew. */
  readonly configuration: Configuration
}

/**
 * Plans a new cluster whose only member is the node with this disk. `founding` must be a new random
 * number. Returns `undefined` if the disk has no log: then there is nothing to keep.
 */
export function refound(
  saved: RecoveredState<WalEntry, SavedSnapshot>,
  id: NodeId,
  founding: number,
): Refounding | undefined {
  const records: WalEntry[] = []
  const end = saved.first + saved.entries.length
  const log = new Log()
  const persistent = new PersistentState(
    { id, append: (record) => end + records.push(record) - 1, mark: () => {} },
    log,
  )
  const { snapshot } = saved
  if (snapshot !== undefined) {
    const { base, baseTerm, index, configuration } = snapshot
    log.reset(base, baseTerm, { index, configuration })
  }
  persistent.replay(saved)
  const { last, lastTerm, configuration } = log
  if (last === noIndex) return undefined
  const time = log.at(last)?.time ?? (snapshot === undefined ? 0 : timeOf(snapshot.state))
  const term = asTerm(persistent.term + 1)
  const alone = {
    voters: [id],
    outgoing: [],
    learners: [],
    addresses: configuration.addresses.filter((one) => one.id === id),
    founding,
  }
  persistent.abandon()
  persistent.adopt(term, id)
  persistent.append({
    type: 'entry',
    index: asIndex(last + 1),
    term,
    time,
    command: { type: 'configure', configuration: alone },
  })
  return { records, last, lastTerm, configuration }
}

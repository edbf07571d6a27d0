/**
 * Disaster recovery after half of the voters or more have lost their disks. The protocol cannot do this
 * itself: an operator must decide that these disks never come back.
 *
 * One survivor gives its whole history to a new ensemble. Transactions that only the lost servers had are
 * gone, even if they were acknowledged. The new ensemble has a new cluster ID, so it ignores a server that
 * starts from an old disk. Its epoch leaps ahead, so that no zxid or session ID is issued twice.
 */
import type { NodeId, Random, RecoveredState } from '@lockstep/process'
import { drawFounding } from '@lockstep/process/replication'
import { type DiskRecord, type SavedSnapshot, Storage } from './storage.ts'
import type { Zxid } from './zxid.ts'

/**
 * Each recovery or restore begins an era: a range of this many epochs. The old ensemble may have held further
 * elections, but not half as many.
 */
const epochsPerEra = 10_000
/** Releases without eras restored to low epochs. Their ensembles stay in era 0, as their servers assume. */
const firstLeapEpoch = 300_000

/** The first epoch of an ensemble that replaces one which was in this epoch. */
export function epochAfterLeap(epoch: number): number {
  return Math.max(firstLeapEpoch, epochsPerEra * Math.ceil(epoch / epochsPerEra + 0.5))
}

/** The era of an epoch; 0 before the first recovery or restore. */
export function eraOf(epoch: number): number {
  return Math.max(0, 1 + Math.floor((epoch - firstLeapEpoch) / epochsPerEra))
}

/** A summary of a survivor's disk, and the records that make it the disk of a new ensemble. */
export interface EnsembleRefounding {
  /** Append these records to the log. Then give each voter a copy of the disk. */
  readonly records: readonly unknown[]
  readonly voters: readonly NodeId[]
  /** Of several survivors, take the one with the highest epoch, and then the highest transaction. */
  readonly epoch: number
  readonly last: Zxid
  /** The epoch to which the new ensemble leaps. */
  readonly nextEpoch?: number
}

/**
 * Plans a new ensemble from the disk of a survivor. Returns `undefined` if the disk has entered no epoch,
 * and so has at most a part of a history.
 *
 * `afterEpoch` is the highest epoch that clients have seen, if the ensemble was recovered or restored since.
 *
 * @throws {Refusal} `foreign-disk` if another protocol wrote the disk.
 */
export function refoundEnsemble(
  saved: RecoveredState<unknown, unknown>,
  source: Random,
  afterEpoch: number = 0,
): EnsembleRefounding | undefined {
  const records: DiskRecord[] = []
  const append = (record: DiskRecord): number => records.push(record)
  const storage = new Storage({ append, saveSnapshot: () => {}, compact: () => {} }, [])
  storage.replay(saved as RecoveredState<DiskRecord, SavedSnapshot>, (index) =>
    storage.forgetUpTo(index),
  )
  const { acceptedEpoch, currentEpoch: epoch, voters, history } = storage
  if (epoch === 0) return undefined
  const nextEpoch = epochAfterLeap(Math.max(acceptedEpoch, afterEpoch))
  storage.acceptEpoch(nextEpoch, drawFounding(source))
  return { records, voters, epoch, last: history.last.zxid, nextEpoch }
}

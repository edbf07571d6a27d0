/**
 * Disaster recovery after half of the voters or more have lost their disks. The protocol cannot do this
 * itself: an operator must decide that these disks never come back.
 *
 * One survivor gives its whole history to a new ensemble. Transactions that only the lost servers had are
 * gone, even if they were acknowledged. The new ensemble has a new cluster ID, so it ignores a server that
 * starts from an old disk.
 */
import type { NodeId, Random, RecoveredState } from '@lockstep/process'
import { drawFounding } from '@lockstep/process/replication'
import { type DiskRecord, type SavedSnapshot, Storage } from './storage.ts'
import type { Zxid } from './zxid.ts'

/** A summary of a survivor's disk, and the records that make it the disk of a new ensemble. */
export interface EnsembleRefounding {
  /** Append these records to the log. Then give each voter a copy of the disk. */
  readonly records: readonly unknown[]
  readonly voters: readonly NodeId[]
  /** Of several survivors, take the one with the highest epoch, and then the highest transaction. */
  readonly epoch: number
  readonly last: Zxid
}

/**
 * Plans a new ensemble from the disk of a survivor. Returns `undefined` if the disk has entered no epoch.
 *
 * @throws {Refusal} `foreign-disk` if another protocol wrote the disk.
 */
export function refoundEnsemble(
  saved: RecoveredState<unknown, unknown>,
  source: Random,
): EnsembleRefounding | undefined {
  const records: DiskRecord[] = []
  const append = (record: DiskRecord): number => records.push(record)
  const storage = new Storage({ append, saveSnapshot: () => {}, compact: () => {} }, [])
  storage.replay(saved as RecoveredState<DiskRecord, SavedSnapshot>, (index) =>
    storage.forgetUpTo(index),
  )
  const { acceptedEpoch, currentEpoch: epoch, voters, history } = storage
  if (epoch === 0) return undefined
  storage.acceptEpoch(acceptedEpoch + 1, drawFounding(source))
  return { records, voters, epoch, last: history.last.zxid }
}

import { assert, type Context, type NodeId, type RecoveredState, Refusal } from '@lockstep/process'
import { entriesOf, snapshotList } from '@lockstep/process/internal'
import { isRecord } from '@lockstep/process/validation'
import type { EpochState } from './epoch-state.ts'
import { History, type Position } from './history.ts'
import type { Txn } from './txn.ts'
import { follows, type Zxid, zxidText } from './zxid.ts'

/** A record of the write-ahead log. */
export type DiskRecord =
  | {
      readonly type: 'accepted-epoch'
      readonly epoch: number
      readonly founding: number
      readonly voters: readonly NodeId[]
    }
  /** With `committed`, the records before this one hold the committed history up to that index. */
  | { readonly type: 'current-epoch'; readonly epoch: number; readonly committed?: number }
  | Txn
  /** Every transaction after this one is gone. */
  | { readonly type: 'truncate'; readonly after: Zxid }

/** The state of a machine after a transaction. */
export interface MachineState {
  readonly at: Position
  readonly parts: readonly unknown[]
  /** The parts are slices of one JSON string, which holds the machine's own parts. */
  readonly isText?: true
}

/** A state whose parts may be generated lazily, and so can be iterated only once. */
export interface OutgoingState extends Omit<MachineState, 'parts'> {
  readonly parts: Iterable<unknown>
}

/** A snapshot on disk. It replaces every record before those that the disk still has. */
export interface SavedSnapshot extends MachineState {
  readonly acceptedEpoch: number
  readonly currentEpoch: number
  readonly founding: number
  readonly voters: readonly NodeId[]
  /** The history begins after this position. */
  readonly base: Position
}

const lostRecordsAdvice = 'records are lost, so this server must get an empty disk'

const recordTypes: ReadonlySet<unknown> = new Set<DiskRecord['type']>([
  'accepted-epoch',
  'current-epoch',
  'txn',
  'truncate',
])

function foreignDisk(): Refusal {
  return new Refusal('foreign-disk', 'no server of ZAB wrote this disk. Choose another directory.')
}

type Disk = Pick<
  Context<never, DiskRecord, SavedSnapshot>,
  'append' | 'saveSnapshot' | 'compact' | 'savesIterators'
>

/**
 * A server's persistent state: the two epochs and the history (§4 of the paper: `f.p`, `f.a` and `hf`).
 *
 * The disk keeps one order of all records. So a server that writes transactions first, then the epoch, and
 * acknowledges after the sync, can never have the epoch without the transactions. ZooKeeper keeps the epochs
 * in separate files, which has lost transactions (ZOOKEEPER-4643).
 */
export class Storage {
  readonly history: History = new History()
  readonly #disk: Disk
  /** Where each transaction of the history is on disk. */
  #positions: number[] = []
  #acceptedEpoch = 0
  #currentEpoch = 0
  #clusterId: number | null = null
  #voters: readonly NodeId[]
  #end = 0
  #syncedTo = -1
  #durable = 0

  /** An empty disk gets these `voters`. */
  constructor(disk: Disk, voters: readonly NodeId[]) {
    this.#disk = disk
    this.#voters = voters
  }

  /** The voters of the ensemble that the disk belongs to. */
  get voters(): readonly NodeId[] {
    return this.#voters
  }

  /** The last epoch that this server accepted: it follows no leader of an earlier one (`f.p`). */
  get acceptedEpoch(): number {
    return this.#acceptedEpoch
  }

  /** The last epoch whose initial history this server had completely (`f.a`). */
  get currentEpoch(): number {
    return this.#currentEpoch
  }

  /** The epochs and cluster ID that this server reports to a leader. */
  get memory(): EpochState {
    const { acceptedEpoch, currentEpoch } = this
    return { acceptedEpoch, currentEpoch, founding: this.#clusterId }
  }

  /** The index of the last transaction that is on disk, with all before it. */
  get durable(): number {
    return this.#durable
  }

  /** Everything up to this position is on disk. */
  get syncedTo(): number {
    return this.#syncedTo
  }

  /**
   * Replays the snapshot and the log. Calls `onCommit` with each index that the disk knows as committed, so
   * that the history need not fit into memory.
   *
   * @throws {Refusal} `foreign-disk` if another protocol wrote the disk.
   */
  replay(
    saved: RecoveredState<DiskRecord, SavedSnapshot>,
    onCommit?: (index: number) => void,
  ): void {
    const { snapshot, first } = saved
    if (snapshot !== undefined) {
      if (!isRecord(snapshot) || !('acceptedEpoch' in snapshot)) throw foreignDisk()
      this.#voters = snapshot.voters
      this.#acceptedEpoch = snapshot.acceptedEpoch
      this.#currentEpoch = snapshot.currentEpoch
      this.#clusterId = snapshot.founding
      this.history.reset(snapshot.base)
    }
    this.#end = first
    for (const record of entriesOf(saved)) {
      if (!isRecord(record) || !recordTypes.has(record.type)) throw foreignDisk()
      this.#redo(record)
      this.#end++
      if (record.type !== 'current-epoch' || record.committed === undefined) continue
      this.#durable = this.history.last.index
      onCommit?.(record.committed)
    }
    this.#durable = this.history.last.index
    this.#syncedTo = this.#end - 1
  }

  /** Promises an ensemble to follow no leader of an earlier epoch. Returns the position of the promise. */
  acceptEpoch(epoch: number, clusterId: number): number {
    assert(epoch >= this.#acceptedEpoch, 'the accepted epoch never goes back')
    this.#acceptedEpoch = epoch
    this.#clusterId = clusterId
    return this.#write({ type: 'accepted-epoch', epoch, founding: clusterId, voters: this.#voters })
  }

  /** Sets `currentEpoch`. Everything written before is part of that epoch's history. */
  enterEpoch(epoch: number): number {
    assert(
      this.#currentEpoch <= epoch && epoch <= this.#acceptedEpoch,
      'current <= epoch <= accepted',
    )
    this.#currentEpoch = epoch
    return this.#write({ type: 'current-epoch', epoch })
  }

  /** Tells a later replay that the history up to this index is committed. */
  recordCommit(committed: number): void {
    assert(committed <= this.history.last.index, 'a commit index on disk follows its transactions')
    this.#write({ type: 'current-epoch', epoch: this.#currentEpoch, committed })
  }

  append(txn: Txn): void {
    this.history.append(txn)
    this.#positions.push(this.#write(txn))
  }

  /** Removes the transactions after a position in the history. */
  truncate({ index, zxid }: Position): void {
    this.#cut(index)
    this.#write({ type: 'truncate', after: zxid })
  }

  /** Replaces the whole history by the state of another server. */
  install(state: OutgoingState): void {
    this.history.reset(state.at)
    this.#positions = []
    this.#durable = state.at.index
    // The log must not be empty, so the epoch is written once more.
    const keepFrom = this.#rewriteAcceptedEpoch()
    this.#disk.saveSnapshot(this.#snapshotOf(state), keepFrom)
  }

  /** Drops the applied transactions up to an index from memory. The disk keeps them until `compact`. */
  forgetUpTo(index: number): void {
    // A server may apply what its own disk lacks. It must still name its last durable transaction.
    const base = Math.max(this.history.base.index, Math.min(index, this.#durable))
    this.#positions = this.#positions.slice(base - this.history.base.index)
    this.history.forgetUpTo(base)
  }

  /** Replaces the start of the history by a state, and keeps the last `keep` transactions before it. */
  compact(state: OutgoingState, keep: number): void {
    this.forgetUpTo(state.at.index - keep)
    const keepFrom = this.#positions[0] ?? this.#rewriteAcceptedEpoch()
    this.#disk.compact(this.#snapshotOf(state), keepFrom)
  }

  /** Everything up to `position` is on disk. */
  synced(position: number): void {
    this.#syncedTo = Math.max(this.#syncedTo, position)
    const base = this.history.base.index
    const held = this.history.last.index - base
    assert(this.#positions.length === held, 'every transaction has one position on the disk')
    let count = Math.max(0, this.#durable - base)
    while (count < this.#positions.length && (this.#positions[count] as number) <= position) count++
    this.#durable = Math.max(this.#durable, base + count)
  }

  #redo(record: DiskRecord): void {
    if (record.type === 'accepted-epoch') {
      this.#acceptedEpoch = Math.max(this.#acceptedEpoch, record.epoch)
      this.#clusterId = record.founding
      this.#voters = record.voters
    } else if (record.type === 'current-epoch') {
      this.#currentEpoch = Math.max(this.#currentEpoch, record.epoch)
    } else if (record.type === 'txn') {
      const { zxid } = record
      const { zxid: last } = this.history.last
      if (!follows(zxid, last)) {
        throw new Error(
          `the disk has ${zxidText(zxid)} after ${zxidText(last)}: ${lostRecordsAdvice}`,
        )
      }
      this.history.append(record)
      this.#positions.push(this.#end)
    } else {
      const at = this.history.placeOf(record.after)
      if (at === undefined)
        throw new Error(
          `the log is truncated after ${zxidText(record.after)}, which it lacks: ${lostRecordsAdvice}`,
        )
      this.#cut(at.index)
    }
  }

  #cut(index: number): void {
    this.history.cutAfter(index)
    this.#positions.length = index - this.history.base.index
    this.#durable = Math.min(this.#durable, index)
  }

  #rewriteAcceptedEpoch(): number {
    return this.acceptEpoch(this.#acceptedEpoch, this.#knownClusterId)
  }

  get #knownClusterId(): number {
    assert(this.#clusterId !== null, 'a server with a history has a cluster ID')
    return this.#clusterId
  }

  #snapshotOf(state: OutgoingState): SavedSnapshot {
    const { acceptedEpoch, currentEpoch, voters } = this
    const clusterId = this.#knownClusterId
    const { base } = this.history
    // The disk gives an array back.
    const parts = snapshotList(this.#disk, state.parts) as readonly unknown[]
    return { acceptedEpoch, currentEpoch, founding: clusterId, voters, base, ...state, parts }
  }

  #write(record: DiskRecord): number {
    const position = this.#disk.append(record)
    this.#end = position + 1
    return position
  }
}

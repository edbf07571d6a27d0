/**
 * Phase two for several branches in one local transaction, in MySQL and MariaDB, with early lock release.
 *
 * It takes only branches whose commit is durable in the decision log, and for which no caller waits. The resource's own
 * statements ignore their global locks at once. All others see those until the group has committed, which could starve
 * another process:
 *
 * 1. T1 of this process has changed a row, and is decided.
 * 2. T2 of this process changes the row before T1's undo record is gone, T3 before T2's, and so on.
 * 3. A statement of the other process finds an undo record at each attempt.
 *
 * So a statement that has waited long for another's lock says so in a marker, which each group reads. For a second or
 * two after that, no lock is released early, and no group waits for more branches.
 */
import { type InterruptibleClock, type Milliseconds, systemClock } from '@lockstep/process'
import { Batcher } from '../../core/batcher.ts'
import type { BranchEnd } from '../../core/resource.ts'
import type { Markers } from '../../local/markers.ts'
import type { Statement } from '../../local/port.ts'

/** A group waits for more branches until this time has passed since the previous one. */
const intervalMs: Milliseconds = 25
/** A wait that the interval does not explain. */
const longWaitMs: Milliseconds = 40
const reportEveryMs: Milliseconds = 500
const groupMax = 64
/** Each statement sends the list of the branches that are released early. */
const releasedMax = 4 * groupMax
/** An older branch of this resource counts as another's, which costs only speed. */
const ownMax = 1_000

/** No branch ID has a space. As a marker that has ended, it is swept after a week. */
const waitMarker = "'lock wait'"

/** The group commit of one resource. */
export class GroupCommit {
  readonly #markers: Markers
  readonly #clock: InterruptibleClock
  readonly #batcher: Batcher<string, BranchEnd>
  /** The branches whose group has not committed yet. */
  readonly #decided = new Set<string>()
  /** The branches that the resource has begun last, with the oldest first. */
  readonly #own = new Set<string>()
  /** Whether the last group has found a recent report of a long wait. */
  #isContended = false
  #reportedAt: Milliseconds = Number.NEGATIVE_INFINITY

  constructor(markers: Markers, clock: InterruptibleClock = systemClock) {
    this.#markers = markers
    this.#clock = clock
    this.#batcher = new Batcher({
      send: (branches) => markers.urgentTransaction((run) => this.#commitAll(run, branches)),
      sizeOf: () => 1,
      sizeMax: groupMax,
      waitMs: longWaitMs,
      intervalMs: () => (this.#isContended ? 0 : intervalMs),
      clock,
    })
  }

  /** The branches whose global locks the resource's statements may ignore. */
  get released(): readonly string[] {
    return this.#isContended ? [] : [...this.#decided].slice(0, releasedMax)
  }

  /** Resolves once the branch's undo records are gone. `onReleased` is called at once if its locks are released early. */
  async commit(branch: string, onReleased: () => void): Promise<BranchEnd> {
    this.#decided.add(branch)
    if (!this.#isContended) onReleased()
    try {
      return await this.#batcher.add(branch)
    } finally {
      this.#decided.delete(branch)
    }
  }

  onBegin(branch: string): void {
    this.#own.add(branch)
    const [oldest = branch] = this.#own
    if (this.#own.size > ownMax) this.#own.delete(oldest)
  }

  /** Call this when a statement meets a global lock. It has waited `waitedMs` of its `lockWaitMs` by then. */
  onConflict(holder: string, waitedMs: Milliseconds, lockWaitMs: Milliseconds): void {
    const now = this.#clock.elapsed()
    if (this.#own.has(holder) || waitedMs < Math.min(longWaitMs, lockWaitMs / 2)) return
    if (now < this.#reportedAt + reportEveryMs) return
    this.#reportedAt = now
    const sql = `insert into lockstep_branch (branch, state, changed) values (${waitMarker}, 'rolled-back', unix_timestamp())
      on duplicate key update changed = unix_timestamp()`
    // If this fails, a later conflict reports again, or the statement ends with `row-locked`.
    this.#markers.urgentTransaction((run) => run(sql)).catch(() => undefined)
  }

  /** A scan of a small table, or of another index, would wait for the rows of running statements. */
  async #commitAll(run: Statement, branches: readonly string[]): Promise<readonly BranchEnd[]> {
    const count = await run.counted?.(
      `update lockstep_branch force index (primary) set state = 'committed', changed = unix_timestamp()
        where ${isAmong(branches)} and state = 'open'`,
      branches,
    )
    const ends: BranchEnd[] = []
    for (const branch of branches)
      ends.push(count === branches.length ? 'committed' : await this.#markers.lock(run, branch))
    const committed = branches.filter((_, at) => ends[at] === 'committed')
    const sql = `delete lockstep_change from lockstep_change force index (primary) where ${isAmong(committed)}`
    if (committed.length > 0) await run(sql, committed)
    const reports = await run(
      `select 1 from lockstep_branch where branch = ${waitMarker} and changed >= unix_timestamp() - 1 limit 1`,
    )
    this.#isContended = reports.length > 0
    return ends
  }
}

function isAmong(branches: readonly string[]): string {
  return `branch in (${branches.map(() => '?').join()})`
}

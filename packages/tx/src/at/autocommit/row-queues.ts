/**
 * The statements of one process that wait for a global lock, in the order of their arrival.
 *
 * An attempt holds the database's lock of the row until it is rolled back, and so delays the very transaction that it
 * waits for. So only the first in a queue makes attempts, and the end of a branch of this process wakes it. The
 * queues decide nothing: the undo records stay the locks, and other processes compete as they come.
 *
 * A statement that equals a waiting one most likely needs the same row, so it joins that queue without an attempt.
 */
import type { Clock, Milliseconds } from '@lockstep/process'

/** Another process may end a branch of this one, so no wait for a wake-up is longer than this. */
const wakeMs: Milliseconds = 100
/** After an attempt this long, the first in a queue likely waits for another row, so those behind it poll. */
const blockedMs: Milliseconds = 500

interface Queue {
  readonly row: string
  readonly waiters: RowWaiter[]
  /** The branch that has left the queue with the lock, until it ends. */
  holder: string | undefined
}

interface Waiting {
  readonly byRow: Map<string, Queue>
  /** The waiter that has joined a queue last, for each `statement`. */
  readonly byStatement: Map<string, RowWaiter>
}

interface WaiterOptions {
  readonly branch: string
  /** What `statementKeyOf` gives. */
  readonly statement: string | undefined
  readonly clock: Clock
  /** Ends the wait once the branch has ended. */
  readonly throwIfOver: () => void
}

/** The same text and values may name another row on each connection, or each time. */
const unstable = /@|\b(?:last_insert_\w+|connection_id|rand\w*|uuid\w*|nextval|next\s+value)\b/i
const keyLengthMax = 4_096

/** A string that is equal for equal statements. `undefined` if that would not tell which row they need. */
export function statementKeyOf(sql: string, masked: string, values: unknown): string | undefined {
  const all = [values ?? []].flat()
  if (unstable.test(masked) || all.some((one) => Object(one) === one)) return undefined
  const key = [sql, ...all].map(String).join('\0')
  return key.length <= keyLengthMax ? key : undefined
}

/** The queues of one resource. A row is named by its table and key. */
export class RowQueues {
  readonly #waiting: Waiting = { byRow: new Map(), byStatement: new Map() }

  /** The waiter for one statement of a branch. */
  waiterOf(options: WaiterOptions): RowWaiter {
    return new RowWaiter(this.#waiting, options)
  }

  /** Call this once the locks of a branch are gone, or released early. */
  ended(branch: string): void {
    for (const queue of this.#waiting.byRow.values()) {
      if (queue.holder !== branch) continue
      queue.holder = undefined
      queue.waiters[0]?.wake()
    }
  }
}

/** One statement, which is in at most one queue. */
export class RowWaiter {
  readonly #queues: Map<string, Queue>
  readonly #byStatement: Map<string, RowWaiter>
  readonly #branch: string
  readonly #statement: string | undefined
  readonly #clock: Clock
  readonly #throwIfOver: () => void
  #queue: Queue | undefined
  #hasYielded = false
  /** Whether the last attempt has ended at the row of its queue. */
  #isStuckThere = false
  /** When its current attempt began. `undefined` during a pause. */
  #attemptedAt: Milliseconds | undefined
  #wake: (() => void) | undefined

  constructor(
    { byRow, byStatement }: Waiting,
    { branch, statement, clock, throwIfOver }: WaiterOptions,
  ) {
    this.#queues = byRow
    this.#byStatement = byStatement
    this.#branch = branch
    this.#statement = statement
    this.#clock = clock
    this.#throwIfOver = throwIfOver
    this.#attemptedAt = clock.elapsed()
  }

  get hasYielded(): boolean {
    return this.#hasYielded
  }

  /** The row for which an equal statement waits, unless this one is in a queue itself. */
  get expectedRow(): string | undefined {
    if (this.#statement === undefined || this.#queue !== undefined) return undefined
    const equal = this.#byStatement.get(this.#statement)
    return equal === undefined ? undefined : equal.#queue?.row
  }

  /** Joins the queue of a row that it would take away from others, once at most. Returns whether it has. */
  yieldAt(row: string | undefined): boolean {
    if (this.#hasYielded || row === undefined) return false
    if (!this.#queues.has(row) || this.#queue?.row === row) return false
    this.#hasYielded = true
    this.join(row)
    return true
  }

  /** Joins the queue of a row, or keeps its place there. `holder` has the lock, if that is known. */
  join(row: string, holder?: string): void {
    this.#isStuckThere = true
    if (this.#queue?.row !== row) {
      this.leave()
      this.#queue = this.#queues.get(row) ?? { row, waiters: [], holder: undefined }
      this.#queues.set(row, this.#queue)
      this.#queue.waiters.push(this)
      if (this.#statement !== undefined) this.#byStatement.set(this.#statement, this)
    }
    // A branch that has ended since the conflict would never wake anybody.
    if (holder !== undefined && holder !== this.#queue.holder) this.#queue.holder = undefined
  }

  /** `taken` is a row whose lock the statement has got. */
  leave(taken?: string): void {
    const queue = this.#queue
    if (queue === undefined) return
    this.#queue = undefined
    queue.waiters.splice(queue.waiters.indexOf(this), 1)
    if (queue.waiters.length === 0) this.#queues.delete(queue.row)
    if (taken === queue.row) queue.holder = this.#branch
    else queue.waiters[0]?.wake()
    // If it has not taken the row, equal statements may no longer need it either.
    const statement = this.#statement
    if (
      statement !== undefined &&
      (taken !== queue.row || this.#byStatement.get(statement) === this)
    )
      this.#byStatement.delete(statement)
  }

  wake(): void {
    this.#wake?.()
  }

  /** Waits until another attempt makes sense, but no longer than `until`. `pauseMs` is the pause between two polls. */
  async pause(pauseMs: Milliseconds, until: Milliseconds): Promise<void> {
    this.#attemptedAt = undefined
    await this.#awaitTurn(pauseMs, until)
    this.#attemptedAt = this.#clock.elapsed()
  }

  async #awaitTurn(pauseMs: Milliseconds, until: Milliseconds): Promise<void> {
    // It waits for something else now, perhaps for a branch that stands behind it.
    if (!this.#isStuckThere) this.leave()
    this.#isStuckThere = false
    const isFirst = (): boolean => (this.#queue?.waiters[0] ?? this) === this
    if (isFirst() && this.#queue?.holder === undefined) return await this.#sleep(pauseMs)
    for (let hasWaitedAsFirst = false; this.#clock.elapsed() < until;) {
      this.#throwIfOver()
      if (isFirst() && (hasWaitedAsFirst || this.#queue?.holder === undefined)) return
      hasWaitedAsFirst = isFirst()
      await this.#sleep(Math.ceil(Math.min(wakeMs, until - this.#clock.elapsed())))
      if (this.#isFirstBlocked()) return
    }
  }

  #isFirstBlocked(): boolean {
    const since = (this.#queue?.waiters[0] ?? this).#attemptedAt
    return since !== undefined && this.#clock.elapsed() - since >= blockedMs
  }

  #sleep(ms: Milliseconds): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#wake = resolve
      this.#clock.sleep(ms).then(resolve, reject)
    })
  }
}

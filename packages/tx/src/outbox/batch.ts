/** Publishes the oldest messages of the outbox, and never makes a business transaction wait for the broker. */
import {
  type InterruptibleClock,
  type Milliseconds,
  orAborted,
  type Signal,
} from '@lockstep/process'
import { Deadline } from '@lockstep/process/async'
import { TxError } from '../core/tx-error.ts'
import type { SqlDatabase, Statement } from '../local/port.ts'
import { besideCaller } from './beside-caller.ts'
import { messageOf, type OutgoingMessage, type Publish } from './message.ts'

export interface BatchOptions {
  readonly publish: Publish
  readonly publishTimeoutMs: Milliseconds
  readonly clock: InterruptibleClock
  readonly signal?: Signal
  /** Whether a message that has just failed becomes a dead letter. */
  readonly givesUp?: (message: OutgoingMessage) => boolean
}

/** The result of a batch, which stops at its first failure. */
export interface BatchResult {
  readonly published: number
  readonly failure?: {
    readonly error: unknown
    readonly message: OutgoingMessage
    readonly isDead: boolean
  }
}

/** Runs statements in a transaction, which may be one that is open already. */
type InTransaction = <Value>(work: (run: Statement) => Promise<Value>) => Promise<Value>

/** How a batch runs its statements. */
interface Access {
  readonly inTransaction: InTransaction
  readonly forUpdate: string
  /**
   * Whether a row is deleted before it is published, and restored if that fails. In InnoDB, a sender that repeats
   * the message locks its id and then waits for its row. A later delete would need that id, and deadlock.
   */
  readonly deletesFirst: boolean
}

const batchMax = 100
/** No further message of a batch begins after this time, so that the deletions commit. */
const batchMs: Milliseconds = 5_000
const statementsMs: Milliseconds = 30_000

/** Publishes the oldest messages in order, and deletes those that were published. */
export async function publishBatch(
  database: SqlDatabase<unknown>,
  options: BatchOptions,
): Promise<BatchResult> {
  const { builtOn, dialect } = database
  const { forUpdate } = dialect
  const inOwnTransaction: InTransaction = (work) =>
    database.transaction(statementsMs, (_, run) => work(run))
  // A transaction would keep the only connection from the application, so each statement has its own.
  if (builtOn?.isPool === false)
    return await publishIn(
      { inTransaction: inOwnTransaction, forUpdate: '', deletesFirst: false },
      options,
    )
  // A second relay waits for the whole batch of the first, and may then need as long itself.
  const timeoutMs = statementsMs + 2 * (batchMs + options.publishTimeoutMs)
  const deletesFirst = builtOn?.dialect === 'mysql'
  // The batch holds a connection, and `publish` may use the database too.
  const publish: Publish = (...call) =>
    besideCaller(database, async () => await options.publish(...call))
  return await besideCaller(database, () =>
    database.transaction(timeoutMs, (_, run) =>
      publishIn(
        { inTransaction: (work) => work(run), forUpdate, deletesFirst },
        { ...options, publish },
      ),
    ),
  )
}

async function publishIn(
  { inTransaction, forUpdate, deletesFirst }: Access,
  options: BatchOptions,
): Promise<BatchResult> {
  const { clock, signal, givesUp } = options
  // A locking read of a range would lock the gap behind it in MySQL, and with it every new message.
  const first = `select position from lockstep_outbox order by position limit ${batchMax}`
  const one = `select position, id, topic, body from lockstep_outbox where position = ? ${forUpdate}`
  const until = clock.elapsed() + batchMs
  let published = 0
  for (const { position } of await inTransaction((run) => run(first))) {
    const [row] = await inTransaction((run) => run(one, [String(position)]))
    // If the row is gone, another relay is publishing.
    if (row === undefined || signal?.aborted === true) break
    const message = messageOf(row)
    if (deletesFirst)
      await inTransaction((run) => run('savepoint unpublished').then(() => remove(run, row)))
    try {
      await publishInTime(message, options)
    } catch (error) {
      const isDead = givesUp?.(message) ?? false
      if (isDead) await inTransaction((run) => moveToDeadLetters(run, row))
      else if (deletesFirst) await inTransaction((run) => run('rollback to unpublished'))
      return { published, failure: { error, message, isDead } }
    }
    if (!deletesFirst) await inTransaction((run) => remove(run, row))
    published++
    if (clock.elapsed() >= until) break
  }
  return { published }
}

async function publishInTime(
  message: OutgoingMessage,
  { publish, publishTimeoutMs: timeoutMs, clock, signal }: BatchOptions,
): Promise<void> {
  const late = (): TxError =>
    new TxError(
      'timed-out',
      `publish did not answer within ${timeoutMs} ms for the message '${message.id}'`,
    )
  const deadline = new Deadline({ timeoutMs, late, clock, signal, background: true })
  try {
    await orAborted(Promise.resolve(publish(message, deadline.signal)), deadline)
  } finally {
    deadline.clear()
  }
}

type Row = Readonly<Record<string, unknown>>

/** SQLite gives the position of a deleted row to the next one, so the position alone is not enough. */
const sameRow = 'position = ? and id = ? and topic = ?'
const keyOf = ({ position, id, topic }: Row): readonly string[] => [position, id, topic].map(String)

async function remove(run: Statement, row: Row): Promise<void> {
  await run(`delete from lockstep_outbox where ${sameRow}`, keyOf(row))
}

async function moveToDeadLetters(run: Statement, row: Row): Promise<void> {
  const values = [row['id'], row['topic'], row['body']].map(String)
  await run('insert into lockstep_dead_letter (id, topic, body) values (?, ?, ?)', values)
  await remove(run, row)
}

/**
 * The transactional outbox: an application changes its database and sends messages, both or neither.
 *
 * The message is a row that commits with the change. Later a relay publishes it to the message broker, and
 * deletes the row. A crash in between duplicates the message, so its consumer must recognise it: see
 * `idempotentConsumer`.
 */
import { type Milliseconds, systemClock } from '@lockstep/process'
import { withoutTransactions } from '@lockstep/process/internal'
import { blockingGlobalAccess } from '../core/current.ts'
import type { Resource } from '../core/resource.ts'
import { TxError } from '../core/tx-error.ts'
import { ownTransaction } from '../local/conflict-retry.ts'
import type { GlobalLockOptions } from '../local/lock-wait.ts'
import { type Database, type SessionIn, transactionsOf } from '../local/transactions-of.ts'
import { createTable, type SqlDatabase, type Statement } from '../local/port.ts'
import type { Fences } from '../tcc/fence.ts'
import { TccResource } from '../tcc/tcc-resource.ts'
import { publishBatch } from './batch.ts'
import { besideCaller } from './beside-caller.ts'
import { insertsOf } from './literal-inserts.ts'
import { messageOf, type OutgoingMessage, type Publish, rowOf, type Send } from './message.ts'
import { runRelay, type RelayOptions, defaultPublishTimeoutMs } from './relay.ts'
import { transactionWithMessages, storeMessage } from './sending.ts'
import { warnIfUndecided } from './undecided-send.ts'

/** A message that a relay has given up on. */
export interface DeadLetter extends OutgoingMessage {
  /** Distinguishes it from other dead letters, which may have the same id and topic. */
  readonly position: string
}

const deadLettersMax = 100
const deadLetterMs: Milliseconds = 30_000

/** The outbox of one database, in its tables `lockstep_outbox` and `lockstep_dead_letter`. */
export class Outbox<Session extends SessionIn<Client>, Client extends Database = never> {
  readonly #database: SqlDatabase<Session>

  constructor(database: SqlDatabase<Session> | Client, options?: GlobalLockOptions) {
    this.#database = transactionsOf<Session>(database, options)
  }

  /** Creates the tables if they do not exist. Call this before the first message. */
  async create(): Promise<void> {
    const { name, text, counter } = this.#database.dialect
    const columns = (idRule: string): string => `
      position ${counter} primary key,
      id ${name} not null ${idRule},
      topic ${name} not null,
      body ${text} not null`
    await createTable(this.#database, 'lockstep_outbox', columns('unique'))
    await createTable(this.#database, 'lockstep_dead_letter', columns(''))
  }

  /** Runs the work in one local transaction. Its messages are published once it has committed. */
  transaction<Value>(
    timeoutMs: Milliseconds,
    work: (session: Session, send: Send) => Promise<Value>,
  ): Promise<Value> {
    return besideCaller(this.#database, () =>
      transactionWithMessages(this.#database, timeoutMs, (session, send) =>
        blockingGlobalAccess('an Outbox', () => work(session, send)),
      ),
    )
  }

  /**
   * Adds a message to a transaction that other code runs, such as that of an ORM. `execute` runs a statement
   * in that transaction. The statements have no parameters, and no `?`, `$` or `:`.
   *
   * Call this after the changes of rows, so that messages are published in commit order.
   *
   * @throws {TxError} `invalid-option`, or `cannot-undo` in AT mode, which needs `resource`.
   */
  async sendBy(
    execute: (sql: string) => PromiseLike<unknown>,
    message: OutgoingMessage,
  ): Promise<void> {
    warnIfUndecided()
    for (const sql of insertsOf(this.#database, message)) await execute(sql)
  }

  /** A copy of a message that `sendBy` will take. @throws {TxError} `invalid-option`. @internal */
  checked(message: OutgoingMessage): OutgoingMessage {
    insertsOf(this.#database, message)
    return messageOf({ ...rowOf(this.#database.dialect, message) })
  }

  /**
   * The outbox as a participant of global transactions, in every mode. A message waits in the table
   * `lockstep_fence` until the decision, and enters the outbox only with the commit.
   *
   * `fences` must be those of the outbox's own database.
   */
  resource(fences: Fences<Session>): Resource<{ readonly send: Send }> {
    const send = {
      try: async (_: Session, message: OutgoingMessage) => void this.checked(message),
      confirm: (session: Session, message: OutgoingMessage) =>
        this.sendBy(
          (sql) => (session as { query(sql: string): Promise<unknown> }).query(sql),
          message,
        ),
      cancel: () => Promise.resolve(),
    }
    return new TccResource(fences, { send })
  }

  /**
   * Publishes messages until the signal is aborted. Rejects only with `invalid-option`.
   *
   * If a transaction committed before the work of another one ended, its messages are published first. That
   * holds whenever both change the same row. A message that fails holds up all later ones until it becomes a
   * dead letter. Several processes with a pool can run a relay: one works, and the others wait.
   */
  relay(options: RelayOptions): Promise<void> {
    return withoutTransactions(() => runRelay(this.#database, options))
  }

  /** Publishes one batch of messages. Returns how many. Rejects with the error of `publish`. */
  async publishOnce(publish: Publish): Promise<number> {
    const options = { publish, publishTimeoutMs: defaultPublishTimeoutMs, clock: systemClock }
    const { published, failure } = await publishBatch(this.#database, options)
    if (failure !== undefined) throw failure.error
    return published
  }

  /** The oldest hundred dead letters, or the next hundred after one of them. */
  async deadLetters(after?: Pick<DeadLetter, 'position'>): Promise<readonly DeadLetter[]> {
    const sql = `select position, id, topic, body from lockstep_dead_letter
      where position > ? order by position limit ${deadLettersMax}`
    const rows = await this.#onDeadLetters((run) => run(sql, [after?.position ?? '0']))
    return rows.map((row) => ({ ...messageOf(row), position: String(row['position']) }))
  }

  /** Removes a dead letter. `retry` puts it at the end of the outbox. Returns whether it was still there. */
  resolve(letter: DeadLetter, how: 'retry' | 'discard'): Promise<boolean> {
    const { dialect } = this.#database
    if (how !== 'retry' && how !== 'discard')
      return Promise.reject(
        new TxError('invalid-option', "resolve a dead letter with 'retry' or 'discard'"),
      )
    const where = 'from lockstep_dead_letter where position = ?'
    return this.#onDeadLetters(async (run) => {
      const [row] = await run(`select id, topic, body ${where} ${dialect.forUpdate}`, [
        letter.position,
      ])
      const message = row && messageOf(row)
      // SQLite gives the position of a deleted row to the next one.
      if (message?.id !== letter.id || message.topic !== letter.topic) return false
      await run(`delete ${where}`, [letter.position])
      if (how === 'retry') await storeMessage(this.#database, run, rowOf(dialect, message))
      return true
    })
  }

  #onDeadLetters<Value>(work: (run: Statement) => Promise<Value>): Promise<Value> {
    return besideCaller(this.#database, () => ownTransaction(this.#database, deadLetterMs, work))
  }
}

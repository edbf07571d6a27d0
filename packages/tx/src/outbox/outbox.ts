/**
 * The transactional outbox: a program changes its database and sends messages, both or neither.
 *
 * The message is a row that commits with the change. Later a relay hands it to the message broker, and
 * deletes the row. A crash in between repeats the message, so its consumer must recognise it: see
 * `idempotentConsumer`.
 */
import {
  type AbortSignal,
  type InterruptibleClock,
  type Milliseconds,
  type Signal,
  systemClock,
} from '@lockstep/process'
import { guarded, option } from '@lockstep/process/async'
import { aClock, anyWait, checkTxOptions } from '../core/options.ts'
import { deadlineOf } from '../core/timeout.ts'
import { type Database, type SessionIn, transactionsOf } from '../sql/database.ts'
import { createIn, type SqlDatabase, type SqlDialect, type Statement } from '../sql/sql-database.ts'
import { asStored } from '../core/stored-value.ts'

/** A message in the outbox. */
export interface OutgoingMessage {
  /** Says what happened, such as `order 17 paid`. The consumer recognises a repeated message by it. */
  readonly id: string
  readonly topic: string
  /** Any JSON, with at most 1 MiB. */
  readonly body: unknown
}

/** Adds a message to the local transaction. The same `id` in the outbox is the same message. */
export type Send = (message: OutgoingMessage) => Promise<void>

/**
 * Hands a message to whoever delivers it. If it rejects, the message stays and comes again. A relay gives
 * it a signal, which is aborted when the relay ends, or when a batch has taken 30 s.
 */
export type Publish = (message: OutgoingMessage, signal?: AbortSignal) => Promise<void>

/** Says how messages leave the outbox. */
export interface RelayOptions {
  readonly publish: Publish
  /** Ends the relay. */
  readonly signal: Signal
  /** Hears why messages stay in the outbox. */
  readonly failed?: (error: unknown) => void
  /** The pause after an empty outbox or a failure. Default: 200 ms. */
  readonly pauseMs?: Milliseconds
  readonly clock?: InterruptibleClock
}

/** The most messages that one local transaction of the relay hands on. */
const batchMax = 100
/** A transaction of the relay ends after this time, even if the broker does not answer. */
const relayTimeoutMs: Milliseconds = 30_000

/** The outbox of one database, in its table `lockstep_outbox`. */
export class Outbox<Session extends SessionIn<Client>, Client extends Database = never> {
  readonly #database: SqlDatabase<Session>

  constructor(database: SqlDatabase<Session> | Client) {
    this.#database = transactionsOf<Session>(database)
  }

  /** Creates the table if it does not exist. Call this before the first message. */
  async create(): Promise<void> {
    const { name, text, counter } = this.#database.dialect
    const table = `create table if not exists lockstep_outbox (
      position ${counter} primary key,
      id ${name} not null unique,
      topic ${name} not null,
      body ${text} not null
    )`
    await createIn(this.#database, table)
  }

  /** Runs the work in one local transaction. Its messages leave once it has committed. */
  transaction<Value>(
    timeoutMs: Milliseconds,
    work: (session: Session, send: Send) => Promise<Value>,
  ): Promise<Value> {
    const { dialect } = this.#database
    const insert = 'insert into lockstep_outbox (id, topic, body) values (?, ?, ?)'
    return this.#database.transaction(timeoutMs, (session, run) =>
      work(session, async ({ id, topic, body }) => {
        const values = [id, topic, JSON.stringify(asStored(body))]
        await run(`${insert} ${dialect.unlessExists('id')}`, values)
      }),
    )
  }

  /**
   * Hands on messages until the signal is aborted. Rejects only with `invalid-option`.
   *
   * Messages leave in the order of their transactions, and a message that cannot be published holds up
   * all later ones. Several programs can run a relay: one works, and the others wait.
   */
  async relay(options: RelayOptions): Promise<void> {
    checkTxOptions(options, {
      publish: option.required(option.callback),
      signal: option.required(option.having('addEventListener')),
      failed: option.callback,
      pauseMs: anyWait,
      clock: aClock,
    })
    const { publish, signal, pauseMs = 200, clock = systemClock } = options
    const failed = guarded('failed', (error: unknown) => options.failed?.(error))
    while (!signal.aborted) {
      const batch = deadlineOf(clock, relayTimeoutMs, signal)
      const published = await this.publishOnce((message) => publish(message, batch.signal)).catch(
        (error: unknown) => {
          failed(error)
          return 0
        },
      )
      batch.clear()
      if (published > 0) continue
      await clock.sleep(pauseMs, { signal, background: true }).catch(() => undefined)
    }
  }

  /** Hands on the first messages. Returns how many. Rejects with the error of `publish`. */
  async publishOnce(publish: Publish): Promise<number> {
    let failure: { readonly error: unknown } | undefined
    const published = await this.#database.transaction(relayTimeoutMs, async (_, run) => {
      const messages = await firstMessages(run, this.#database.dialect)
      let count = 0
      for (const { position, ...message } of messages) {
        try {
          await publish(message)
        } catch (error) {
          // What was published before must not come again.
          failure = { error }
          break
        }
        await run('delete from lockstep_outbox where position = ?', [position])
        count++
      }
      return count
    })
    if (failure !== undefined) throw failure.error
    return published
  }
}

async function firstMessages(
  run: Statement,
  { forUpdate }: SqlDialect,
): Promise<readonly (OutgoingMessage & { readonly position: string })[]> {
  const sql = `select position, id, topic, body from lockstep_outbox order by position limit ${batchMax} ${forUpdate}`
  return (await run(sql)).map(({ position, id, topic, body }) => ({
    position: String(position),
    id: String(id),
    topic: String(topic),
    body: JSON.parse(String(body)) as unknown,
  }))
}

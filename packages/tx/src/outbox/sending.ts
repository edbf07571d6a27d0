/**
 * Stores the messages of one local transaction.
 *
 * Rows get their position when they are inserted, so they are inserted after the work. By then the
 * transaction has all its locks, and any transaction that waits for one of them gets a later position.
 */
import { systemClock } from '@lockstep/process'
import { jitterOf } from '../core/jitter.ts'
import { TxError } from '../core/tx-error.ts'
import type { SqlDatabase, Statement } from '../local/port.ts'
import { type MessageRow, rowOf, type Send, withTopic } from './message.ts'

const insert = 'insert into lockstep_outbox (id, topic, body) values (?, ?, ?)'

/** A message that waits for the end of the work. */
interface Pending {
  readonly row: MessageRow
  /** The id of a placeholder row, which is gone if the work rolled back to a savepoint. */
  readonly placeholder: Promise<string> | undefined
}

/** Runs the work in a local transaction, and then stores what it has sent. */
export function transactionWithMessages<Session, Value>(
  database: SqlDatabase<Session>,
  timeoutMs: number,
  work: (session: Session, send: Send) => Promise<Value>,
): Promise<Value> {
  // The statements of a custom `SqlDatabase` cannot be observed.
  let mayHaveSavepoint = database.builtOn === undefined
  const onStatement = (sql: string): void => void (mayHaveSavepoint ||= /\bsavepoint\b/i.test(sql))
  const sending = async (session: Session, run: Statement): Promise<Value> => {
    const pending: Pending[] = []
    let isOpen = true
    const send: Send = async (message) => {
      if (!isOpen)
        throw new TxError('transaction-over', 'the transaction of this message has ended already')
      const row = rowOf(database.dialect, message)
      const placeholder = mayHaveSavepoint ? insertPlaceholder(run) : undefined
      pending.push({ row, placeholder })
      await placeholder
    }
    const value = await work(session, send).finally(() => (isOpen = false))
    for (const { row, placeholder } of pending)
      if (placeholder === undefined || (await removePlaceholder(run, await placeholder)))
        await storeMessage(database, run, row)
    return value
  }
  return database.transaction(timeoutMs, sending, { heard: onStatement })
}

/** Adds a message at the end of the outbox, unless it is there already. */
export async function storeMessage(
  database: SqlDatabase<unknown>,
  run: Statement,
  row: MessageRow,
): Promise<void> {
  const topic = await topicAfterInsert(database, run, row)
  // Without a topic, a relay has just removed the other message.
  if (topic !== row.topic) await topicAfterInsert(database, run, withTopic(database.dialect, row))
}

/** Inserts a row unless its id is taken. Returns the topic that the id has then. */
async function topicAfterInsert(
  { dialect, builtOn: driver }: SqlDatabase<unknown>,
  run: Statement,
  { id, topic, body }: MessageRow,
): Promise<unknown> {
  const canReturn = driver !== undefined && driver.dialect !== 'mysql'
  const sql = `${insert} ${dialect.unlessExists('id')} ${canReturn ? 'returning topic' : ''}`
  const [inserted] = await run(sql, [id, topic, body])
  if (inserted !== undefined) return inserted['topic']
  // MySQL has locked the row, and shows a row from after the snapshot only to a locking read.
  const select = `select topic from lockstep_outbox where id = ? ${canReturn ? '' : dialect.forUpdate}`
  return (await run(select, [id]))[0]?.['topic']
}

async function insertPlaceholder(run: Statement): Promise<string> {
  const id = `lockstep pending ${jitterOf(systemClock)}`
  await run(insert, [id, '', 'null'])
  return id
}

/** Returns whether it was still there. */
async function removePlaceholder(run: Statement, id: string): Promise<boolean> {
  if ((await run('select id from lockstep_outbox where id = ?', [id])).length === 0) return false
  await run('delete from lockstep_outbox where id = ?', [id])
  return true
}

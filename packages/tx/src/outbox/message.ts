import type { AbortSignal } from '@lockstep/process'
import { asciiJson, asStored } from '../core/stored-value.ts'
import { TxError } from '../core/tx-error.ts'
import type { SqlDialect } from '../local/port.ts'

/**
 * A message in the outbox. In MariaDB and MySQL, `id` and `topic` can each have 191 ASCII characters, or 29 others.
 * An `id` that goes to several topics shares that room with the topic.
 */
export interface OutgoingMessage {
  /** Identifies the event, such as `order 17 paid`. With the topic, it is the deduplication key. */
  readonly id: string
  readonly topic: string
  /** Any JSON, with at most 1,048,576 characters. One outside of ASCII is stored in six bytes. */
  readonly body: unknown
}

/** Adds a message to the local transaction. The same `id` and `topic` in the outbox are the same message. */
export type Send = (message: OutgoingMessage) => Promise<void>

/**
 * Sends a message to the broker. If it rejects, the message stays and is retried. The signal is aborted when
 * the relay ends, or when this call has taken too long.
 */
export type Publish = (message: OutgoingMessage, signal?: AbortSignal) => Promise<void>

/** A message as its columns hold it. */
export interface MessageRow {
  readonly id: string
  readonly topic: string
  readonly body: string
}

/** The prefix of a name that is stored as a JSON array, whose first item is the name. */
const escape = 'lockstep:'

/**
 * The columns of a message. The column `id` is unique, so one id for a second topic is stored `withTopic`.
 *
 * @throws {TxError} `invalid-option`.
 */
export function rowOf(dialect: SqlDialect, { id, topic, body }: OutgoingMessage): MessageRow {
  return { id: stored(dialect, id), topic: stored(dialect, topic), body: asciiJson(asStored(body)) }
}

/** The same row under an id that no other topic has. */
export function withTopic(dialect: SqlDialect, row: MessageRow): MessageRow {
  return { ...row, id: escaped(dialect, [nameOf(row.id), nameOf(row.topic)]) }
}

/** Reads the columns of a message. */
export function messageOf({ id, topic, body }: Readonly<Record<string, unknown>>): OutgoingMessage {
  return { id: nameOf(String(id)), topic: nameOf(String(topic)), body: JSON.parse(String(body)) }
}

function stored(dialect: SqlDialect, name: string | number): string {
  if (typeof name !== 'string' && typeof name !== 'number')
    throw new TxError('invalid-option', 'a message needs a string as its id and as its topic')
  const text = String(name)
  // MySQL ignores spaces at the end when it compares.
  const fits = dialect.isName === undefined || (dialect.isName(text) && !text.endsWith(' '))
  return fits && !text.startsWith(`${escape}[`) ? text : escaped(dialect, [text])
}

function escaped(dialect: SqlDialect, names: readonly string[]): string {
  const text = escape + asciiJson(names)
  if (dialect.isName?.(text) ?? true) return text
  const reason = `'${names[0]?.slice(0, 40)}' is too long for an id or a topic in this database: it has room for 191 characters of ASCII, or 29 others`
  throw new TxError('invalid-option', reason)
}

function nameOf(text: string): string {
  const [, name] = /^lockstep:\[("(?:[^"\\]|\\["\\bfnrt]|\\u[\da-f]{4})*")[,\]]/.exec(text) ?? []
  return name === undefined ? text : String(JSON.parse(name))
}

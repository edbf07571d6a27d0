import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import { TxError } from '../core/tx-error.ts'
import type { SqlDatabase } from '../local/port.ts'
import { type MessageRow, type OutgoingMessage, rowOf, withTopic } from './message.ts'

/** Every ORM has its own placeholders, and looks for them even in strings. No placeholder can occur in hex digits. */
const literals = {
  postgres: (hex: string) => `convert_from(decode('${hex}', 'hex'), 'UTF8')`,
  mysql: (hex: string) => `_ascii x'${hex}'`,
  sqlite: (hex: string) => `cast(x'${hex}' as text)`,
}

/**
 * The statements that store a message, for a runner that neither takes values nor returns rows. The second one
 * has an effect only if a message of another topic has the same id.
 *
 * @throws {TxError} `invalid-option`.
 */
export function insertsOf(
  { dialect, builtOn: driver }: SqlDatabase<unknown>,
  message: OutgoingMessage,
): readonly string[] {
  if (driver === undefined)
    throw new TxError(
      'invalid-option',
      'an outbox on a SqlDatabase of your own has only transaction()',
    )
  const literal = (text: string): string => literals[driver.dialect](bytesToHex(utf8ToBytes(text)))
  const row = rowOf(dialect, message)
  if (`${row.id}${row.topic}`.includes('\0'))
    throw new TxError('invalid-option', 'an id or a topic must not have the character U+0000')
  const insert = ({ id, topic, body }: MessageRow, condition: string): string =>
    `insert into lockstep_outbox (id, topic, body) select ${[id, topic, body].map(literal).join(', ')}
      from (select 1) one where ${condition} ${dialect.unlessExists('id')}`
  const same = `select 1 from lockstep_outbox same where same.id = ${literal(row.id)} and same.topic = ${literal(row.topic)}`
  return [insert(row, 'true'), insert(withTopic(dialect, row), `not exists (${same})`)]
}

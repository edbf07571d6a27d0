/**
 * MariaDB and SQLite let the work end a local transaction, and then commit each further statement alone. Its changes would
 * stay after a rollback, apart from their fence or marker, and unchecked for global locks.
 */
import { codeOf } from '@lockstep/drivers/internal'
import { TxError } from '../core/tx-error.ts'

const ends = String.raw`commit|rollback(?!(?:\s+\w+)?\s+to\b)`
const commitsImplicitly = [
  String.raw`begin(?=(?:\s+work)?\s*(?:;|$))|start\s+transaction`,
  String.raw`(?:create|drop)(?!(?:\s+or\s+replace)?\s+temporary\b|\s+prepare\b)`,
  'alter|rename|truncate|grant|revoke|lock|flush|optimize|repair',
  String.raw`(?:analyze|check)(?=(?:\s+\w+)?\s+tables?\b)`,
].join('|')

const endings: Readonly<Record<'mysql' | 'sqlite', RegExp>> = {
  mysql: new RegExp(String.raw`(?:^|;)\s*(${ends}|${commitsImplicitly})\b`, 'i'),
  // The client runs only the first statement of a SQL string.
  sqlite: new RegExp(String.raw`^[\s;]*(${ends}|end)\b`, 'i'),
}

/** @throws {TxError} `invalid-option` if the SQL has a statement that ends its transaction. */
export function refuseEnding(sql: string, dialect: 'mysql' | 'sqlite'): void {
  const [, word] = endings[dialect].exec(codeOf(sql, dialect)) ?? []
  if (word === undefined) return
  const text = `${word.toUpperCase()} would end the local transaction of this session. Return to commit, or throw to roll back. Change the schema outside of it`
  throw new TxError('invalid-option', text)
}

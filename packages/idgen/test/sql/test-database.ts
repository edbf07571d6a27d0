import { DatabaseSync } from 'node:sqlite'
import { sqlDriver, type SqlStatements } from '@lockstep/drivers'

/** A database for a test. The code that opens it must close it. */
export interface TestDatabase extends SqlStatements {
  close(): Promise<void>
}

/** Opens SQLite in memory or in a file. */
export function sqliteOf(path = ':memory:'): TestDatabase {
  const client = new DatabaseSync(path)
  return Object.assign(sqlDriver(client), { close: async () => client.close() })
}

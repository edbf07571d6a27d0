import { allowKeyRetrievalOnLoopback, type SqlClient } from '@lockstep/drivers'
import { UsageError } from '../../terminal/usage.ts'

/** An open database. */
export interface IdDatabase {
  readonly database: SqlClient
  close(): Promise<void>
}

const connections = 4

/** Opens the database that a URL names. Each driver is loaded only when it is needed. */
export async function openIdDatabase(url: string): Promise<IdDatabase> {
  const [, scheme, rest = ''] = /^(sqlite|postgres|postgresql|mysql|mariadb):(.+)$/.exec(url) ?? []
  if (scheme === 'sqlite') {
    const { DatabaseSync } = await import('node:sqlite')
    const client = new DatabaseSync(rest)
    return { database: client, close: async () => client.close() }
  }
  if (scheme === 'mysql' || scheme === 'mariadb') {
    const { createPool } = await import('mysql2/promise')
    const uri = `mysql:${rest}`
    const pool = allowKeyRetrievalOnLoopback(createPool({ uri, connectionLimit: connections }), uri)
    return { database: pool, close: () => pool.end() }
  }
  if (scheme === undefined) {
    throw new UsageError(
      `'${url}' names no database. Write sqlite:FILE, postgres://USER@HOST/DATABASE or mysql://USER@HOST/DATABASE.`,
    )
  }
  const { Pool } = await import('pg')
  const pool = new Pool({ connectionString: url, max: connections })
  // The pool replaces a connection that breaks while it is idle. Calls report the errors that
  // matter.
  pool.on('error', () => {})
  return { database: pool, close: () => pool.end() }
}

import type { RunningServer } from '@lockstep/servers'
import { createPool } from 'mysql2/promise'
import { Pool } from 'pg'
import { onTestFinished } from 'vitest'
import { newDatabase } from './two-services.ts'

/** A pool with one connection to a new database, until the end of the test. */
export async function poolOfOne(server: RunningServer) {
  const url = await newDatabase(server)
  const pool = url.startsWith('mysql')
    ? createPool({ uri: url, connectionLimit: 1 })
    : new Pool({ connectionString: url, max: 1 }).on('error', () => undefined)
  onTestFinished(() => pool.end())
  return pool
}

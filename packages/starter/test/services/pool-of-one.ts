import type { RunningServer } from '@lockstep/servers'
import { createPool } from 'mysql2/promise'
import { Pool } from 'pg'
import { onTestFinished } from 'vitest'
import { newDatabase } from './two-services.ts'

export const poolOfOne = (server: RunningServer) => poolOf(server, 1)

/** A pool for a new database, until the end of the test. */
export async function poolOf(server: RunningServer, size: number) {
  const url = await newDatabase(server)
  const pool = url.startsWith('mysql')
    ? createPool({ uri: url, connectionLimit: size })
    : new Pool({ connectionString: url, max: size }).on('error', () => undefined)
  onTestFinished(() => pool.end())
  return pool
}

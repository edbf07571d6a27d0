/** Detects connection poolers and proxies, such as PgBouncer, between a client and its server. */
import type { InterruptibleClock, Milliseconds, Signal } from '@lockstep/process'
import { endsWithin } from '@lockstep/process/async'
import type { SqlConnection, SqlDriver, SqlRunner } from './port.ts'

type Queryable = Pick<SqlRunner, 'dialect' | 'query'>

/** The session ID that a `pg` or `mysql2` connection got in its handshake. `pg` does not document it. */
export function handshakeIdOf(client: unknown): number | undefined {
  const { processID, threadId } = client as Readonly<Record<string, unknown>>
  const id = processID ?? threadId
  return typeof id === 'number' ? id : undefined
}

/** The ID of the server session that serves a connection now: in PostgreSQL, its backend's PID. */
export async function backendOf(connection: Queryable): Promise<string> {
  const id = connection.dialect === 'postgres' ? 'pg_backend_pid()' : 'connection_id()'
  return String((await connection.query(`select ${id} as id`)).rows[0]?.['id'])
}

/** Whether a connection goes through a proxy, which makes up the ID in the handshake. */
export async function isProxied(connection: SqlConnection): Promise<boolean> {
  const id = handshakeIdOf(connection.client)
  return id !== undefined && (await backendOf(connection)) !== String(id)
}

const pooled = new WeakMap<SqlDriver, boolean>()

/** Whether a pool's connections go through a pooler. The first result is cached. */
export async function hasPooler(driver: SqlDriver, deadline: Signal): Promise<boolean> {
  const known = driver.isPool ? pooled.get(driver) : false
  if (known !== undefined) return known
  const connection = await driver.connect(deadline)
  const found = await isProxied(connection).finally(() => connection.release())
  pooled.set(driver, found)
  return found
}

/**
 * Which of two connections queries next. The order is aperiodic (Thue-Morse), so a pool that ignores the
 * client cannot match it, whether it reuses the last backend or goes round-robin.
 */
const order = '011010011001011010010110'

/** After this time without a response, the second connection is assumed to wait for a backend. */
const queuedAfterMs: Milliseconds = 500

/**
 * Whether a pooler shares backends between its clients, unlike one in session mode. It only reads, so it
 * leaves nothing on the backends.
 *
 * One connection cannot detect that: a quiet pool gives it the same backend every time. But it gives that
 * backend to a second connection too.
 */
export async function sharesBackends(
  first: Queryable,
  second: Promise<Queryable>,
  clock: InterruptibleClock,
): Promise<boolean> {
  const own = await backendOf(first)
  const pending = second.then(backendOf)
  const settled = pending.catch(() => undefined)
  if (!(await endsWithin(settled, { clock, timeoutMs: queuedAfterMs }))) {
    // The pool may have no other backend. One that shares them serves its clients in order, so the first
    // connection cannot keep overtaking the second.
    for (const _ of order) if ((await backendOf(first)) !== own) return true
    if (!(await endsWithin(settled, { clock, timeoutMs: 0 }))) return false
  }
  const other = await pending
  if (other === own) return true
  for (const turn of order) {
    const [connection, expected] = turn === '0' ? [first, own] : [await second, other]
    if ((await backendOf(connection)) !== expected) return true
  }
  return false
}

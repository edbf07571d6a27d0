/**
 * Distinguishes a pooler in session mode from one that shares backends between its clients.
 *
 * An advisory lock belongs to a backend, and is reentrant. So clients that share a backend all get the same
 * lock. One connection cannot notice that: a quiet pool gives it the same backend every time. But it gives
 * that backend to a second connection too.
 */
import type { InterruptibleClock, Milliseconds } from '@lockstep/process'
import { endsWithin } from '@lockstep/process/async'
import { LockError } from '../lock-error.ts'
import type { Queryable } from './connections.ts'

/**
 * Which of two connections queries next. The order is aperiodic (Thue-Morse), so a pool that ignores the
 * client cannot match it, whether it reuses the last backend or goes round-robin.
 */
const order = '011010011001011010010110'

/** After this time without a response, the second connection is assumed to wait for a backend. */
const queuedAfterMs: Milliseconds = 500

/** The error for connections that do not keep a backend to themselves. */
export function sharedBackends(): LockError {
  const text =
    'a pooler shares backends between its clients, so advisory locks cannot exclude them: connect to PostgreSQL directly, or set pool_mode = session'
  return new LockError('invalid-option', text)
}

/** The PID of the backend that serves a connection. */
export async function backendOf(connection: Queryable): Promise<string> {
  const { rows } = await connection.query('select pg_backend_pid() as pid')
  return String(rows[0]?.['pid'])
}

/**
 * Checks that each of two connections keeps one backend to itself. It only reads, so it leaves nothing
 * on the backends of a pool.
 *
 * @throws {LockError} `invalid-option`.
 */
export async function checkOwnBackends(
  first: Queryable,
  second: Promise<Queryable>,
  clock: InterruptibleClock,
): Promise<void> {
  const own = await backendOf(first)
  const pending = second.then(backendOf)
  const settled = pending.catch(() => undefined)
  if (!(await endsWithin(settled, { clock, timeoutMs: queuedAfterMs }))) {
    // The pool may have no other backend. One that shares them serves its clients in order, so the first
    // connection cannot keep overtaking the second.
    for (const _ of order) if ((await backendOf(first)) !== own) throw sharedBackends()
    if (!(await endsWithin(settled, { clock, timeoutMs: 0 }))) return
  }
  const other = await pending
  if (other === own) throw sharedBackends()
  for (const turn of order) {
    const [connection, expected] = turn === '0' ? [first, own] : [await second, other]
    if ((await backendOf(connection)) !== expected) throw sharedBackends()
  }
}

/**
 * Tracks when a prepared branch may be ended by a connection other than its owner.
 *
 * MariaDB can lose a commit that comes while the owner disconnects:
 *
 * 1. The server frees the name of the branch. InnoDB still counts the branch as the owner's.
 * 2. Another connection sends `XA COMMIT`. The server forgets the name, and reports success.
 * 3. InnoDB has committed nothing. The branch keeps its locks, and is invisible until the server restarts.
 *
 * So the owner holds a named lock. Others wait until this lock has been free for a while, because no ordinary
 * user can see the end of step 1.
 */
import type { SqlRunner, TextRow } from '@lockstep/drivers'
import { type Milliseconds, systemClock } from '@lockstep/process'
import { TxError } from '../core/tx-error.ts'

const graceMs: Milliseconds = 1_000

/** The name of the owner's lock, with a `?` for the branch. MySQL allows 64 characters. */
export const ownerLock = 'sha2(?, 256)'

/**
 * The rows of `XA RECOVER`.
 *
 * @throws {TxError} `invalid-option` if the user lacks the privilege, for which MySQL has only a general
 * error.
 */
export async function preparedIn(connection: SqlRunner): Promise<readonly TextRow[]> {
  try {
    return (await connection.query('xa recover')).rows
  } catch (cause) {
    if ((cause as { readonly code?: unknown }).code !== 'ER_XAER_RMERR') throw cause
    const text =
      'MySQL refuses XA RECOVER, so a prepared branch would keep its locks after a crash. Run: GRANT XA_RECOVER_ADMIN ON *.* TO this user'
    throw new TxError('invalid-option', text, { cause })
  }
}

/** The prepared branches of one server whose owners have disconnected. */
export class Orphans {
  /** When each branch was first seen without its owner. */
  readonly #since = new Map<string, Milliseconds>()

  /** Returns all prepared branches that begin with the prefix, and records the orphans among them. */
  async search(connection: SqlRunner, prefix: string): Promise<readonly string[]> {
    const rows = await preparedIn(connection)
    const all = new Set(
      rows.map(({ gtrid_length, data }) => {
        const [xid, at] = [String(data), Number(gtrid_length)]
        return `${xid.slice(0, at)}/${xid.slice(at)}`
      }),
    )
    for (const id of this.#since.keys()) if (!all.has(id)) this.#since.delete(id)
    const found = [...all].filter((id) => id.startsWith(prefix))
    for (const id of found.filter((one) => !this.#since.has(one))) {
      const free = await connection.query(`select 1 from dual where is_free_lock(${ownerLock})`, [
        id,
      ])
      if (free.rows.length > 0) this.#since.set(id, systemClock.elapsed())
    }
    return found
  }

  /** Waits until the branch may be ended. Returns false immediately if no search has found it as an orphan. */
  async adopt(id: string): Promise<boolean> {
    const since = this.#since.get(id)
    if (since === undefined) return false
    await systemClock.sleep(since + graceMs - systemClock.elapsed())
    this.#since.delete(id)
    return true
  }
}

/** The fencing tokens of the locks in PostgreSQL. */
import type { SqlClient } from '@lockstep/drivers'
import {
  forcedFlush,
  postgresRisks,
  reportRisks,
  tableRisks,
  unflushedSequence,
  withCallerReserve,
} from '@lockstep/drivers/internal'
import { LockError } from '../core/lock-error.ts'
import { type Backend, inBackend, inOwnBackend, micros } from './backend.ts'

/**
 * Creates the sequence `lock_tokens`, which gives the fencing tokens. It begins with the time, so the
 * tokens of a new database are higher than those of the one before.
 *
 * @param database A `Pool` or a connected `Client` of `pg`.
 */
export async function createPostgresLocks(database: SqlClient): Promise<void> {
  const driver = withCallerReserve(database)
  // Where the sequence exists, this needs no privilege to create one.
  const { rows } = await driver.query(
    `select to_regclass('lock_tokens') is not null as "isThere", ${micros}::text as start`,
  )
  const { isThere, start } = rows[0] as { readonly isThere: string; readonly start: string }
  if (isThere === 't') return
  await driver.create(`create sequence if not exists lock_tokens start with ${BigInt(start)}`)
}

const tokenMutexKey = "hashtextextended('lockstep-tokens', 0)"

/**
 * A lock belongs to the database, but each `search_path` can find another sequence, and a promoted replica
 * can have an older value. So a draw moves the sequence up to the clock. Draws are serialized, or a slow one
 * could move it back. A role that may not move it gets a token only while the database has one such sequence.
 *
 * `setval` writes to the WAL. A value of `nextval` may rest on another backend's record, so that is flushed.
 *
 * A holder publishes its token and client in `application_name`, which keeps 63 characters.
 */
const draw = (
  flush: string,
): string => `with turn as materialized (select pg_advisory_lock(${tokenMutexKey}) ${inOwnBackend}),
  next as materialized (select nextval('lock_tokens') as value, ${micros} as clock from turn),
  drawn as materialized (select case
    when has_sequence_privilege('lock_tokens', 'UPDATE') then
      case when clock > value then setval('lock_tokens', clock) else value end
    when (select count(*) from pg_class where relname = 'lock_tokens' and relkind = 'S') = 1 then value
    end::text as token, clock from next)
  select token, case when not has_sequence_privilege('lock_tokens', 'UPDATE') then current_setting('fsync') end as fsync,
    case when token <> clock::text then ${flush} end,
    pg_advisory_unlock(${tokenMutexKey}), set_config('application_name', token || ' ' || $1, false)
  from drawn`

/** Issues the fencing tokens of one store, whose connections all have the same role. */
export class Tokens {
  readonly #checksServer: boolean | undefined
  #flush: string | undefined
  #isSequenceChecked = false

  constructor(checksServer: boolean | undefined) {
    this.#checksServer = checksServer
  }

  /** Draws the token of a backend that has a lock. `client` must be ASCII. */
  async draw(backend: Backend, client: string): Promise<number> {
    const flush = (this.#flush ??= await forcedFlush((sql) => backend.connection.query(sql)))
    const { token, fsync = null } = await inBackend(backend, draw(flush ?? 'null'), client)
    if (this.#checksServer !== false && fsync !== null) await this.#check(backend, fsync)
    if (typeof token === 'string') return Number(token)
    const text =
      'several schemas have a sequence lock_tokens, so tokens could go back: grant the role UPDATE on its sequence, or keep only one'
    throw new LockError('invalid-option', text)
  }

  /** Tokens that follow the clock rise also after a lost write. The others need a sequence that survives a crash. */
  async #check({ connection }: Backend, fsync: string): Promise<void> {
    const risks = [
      ...postgresRisks({ fsync }),
      ...(this.#flush === undefined ? [unflushedSequence] : []),
      ...(this.#isSequenceChecked ? [] : ((await tableRisks(connection, 'lock_tokens')) ?? [])),
    ]
    reportRisks(risks, this.#checksServer, this)
    this.#isSequenceChecked = true
  }
}

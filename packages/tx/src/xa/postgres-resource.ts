import type { Branch, BranchEnd, BranchKey, BranchOptions, Resource } from '../core/resource.ts'
import { endByEvidence, selectEvidence } from '../sql/postgres/evidence.ts'
import { literal, LocalTransaction } from '../sql/postgres/local-transaction.ts'
import { placesOf } from '../sql/postgres/branch-permits.ts'
import type { PostgresConnection, PostgresPool } from '../sql/postgres/postgres-pool.ts'
import { WriteWatch } from '../sql/postgres/write-watch.ts'

/** Runs statements of one transaction. `query` is the one of the client, with all its forms. */
export type PostgresSession<Connection extends PostgresConnection> = Pick<Connection, 'query'>

/** The connections that wait for the decision on their promise, by the name of the part. */
type KeptConnections = Map<string, Pick<LocalTransaction, 'releaseAfter'>>

/** PostgreSQL's code for the name of a prepared transaction that does not exist: undefined_object. */
const noSuchTransaction = '42704'

/**
 * A PostgreSQL database, from version 13 on. The server needs `max_prepared_transactions` above 0:
 * one for each transaction at the same time.
 *
 * All coordinators that share a database must use the same user, or a superuser: PostgreSQL lets
 * nobody else end a prepared transaction.
 */
export class PostgresResource<Connection extends PostgresConnection = PostgresConnection>
  implements Resource<PostgresSession<Connection>>
{
  readonly #pool: PostgresPool<Connection>
  readonly #kept: KeptConnections = new Map()

  constructor(pool: PostgresPool<Connection>) {
    this.#pool = pool
  }

  async begin(options: BranchOptions): Promise<Branch<PostgresSession<Connection>>> {
    const { id, timeoutMs } = options
    const places = placesOf(this.#pool)
    const local = await LocalTransaction.begin(this.#pool, { id, timeoutMs, places })
    // Without places, the log might find all connections kept.
    return new PostgresBranch(local, id, this, places && this.#kept)
  }

  async prepared(prefix: string): Promise<readonly string[]> {
    // The view shows the prepared transactions of all databases of the server.
    const { rows } = await this.#pool.query(
      'select gid from pg_prepared_xacts where database = current_database() and starts_with(gid, $1)',
      [prefix],
    )
    return rows.map((row) => String((row as { gid: unknown }).gid))
  }

  async finish(branch: BranchKey, decision: 'commit' | 'rollback'): Promise<BranchEnd> {
    const sql = `${decision} prepared ${literal(branch.id)}`
    const kept = this.#kept.get(branch.id)
    this.#kept.delete(branch.id)
    try {
      await (kept === undefined ? this.#pool.query(sql) : kept.releaseAfter(sql))
      return decision === 'commit' ? 'committed' : 'rolled-back'
    } catch (error) {
      if ((error as { code?: unknown }).code !== noSuchTransaction) throw error
      return endByEvidence(this.#pool, branch.evidence, 'prepared')
    }
  }

  endOf({ evidence }: BranchKey): Promise<BranchEnd> {
    return endByEvidence(this.#pool, evidence, 'unprepared')
  }
}

class PostgresBranch<Connection extends PostgresConnection>
  implements Branch<PostgresSession<Connection>>
{
  readonly session: PostgresSession<Connection>
  readonly #local: LocalTransaction<Connection>
  readonly #writes = new WriteWatch()
  readonly #id: string
  readonly #resource: PostgresResource<Connection>
  readonly #kept: KeptConnections | undefined
  /** The request to prepare, once it was sent. */
  #preparing: Promise<string> | undefined

  constructor(
    local: LocalTransaction<Connection>,
    id: string,
    resource: PostgresResource<Connection>,
    kept: KeptConnections | undefined,
  ) {
    this.#local = local
    this.#id = id
    this.#resource = resource
    this.#kept = kept
    const query = (...statement: Parameters<PostgresConnection['query']>): unknown => {
      // With a cursor or a callback, `pg` returns no promise.
      const answer = local.run(...statement)
      return answer instanceof Promise ? answer.then(this.#writes.observe) : answer
    }
    this.session = { query: query as Connection['query'] }
  }

  async changes(): Promise<string | undefined> {
    this.#local.close()
    const { rows } = await this.#local.connection.query(
      selectEvidence('pg_current_xact_id_if_assigned()'),
    )
    return (rows as readonly { readonly xid: string }[])[0]?.xid
  }

  async prepare(): Promise<void> {
    this.#preparing = this.#local.end(this.#prepareText, 'PREPARE')
    await this.#preparing
  }

  quickVote(): (() => Promise<string>) | undefined {
    if (!this.#writes.hasWritten) return undefined
    return () => (this.#preparing = this.#prepareAndKeep())
  }

  /** The decision comes soon, and is quicker on the same connection. */
  async #prepareAndKeep(): Promise<string> {
    this.#local.close()
    const sql = `${selectEvidence('pg_current_xact_id()')}; ${this.#prepareText}`
    const xid = await this.#local.end(sql, 'PREPARE', this.#kept === undefined ? 'release' : 'keep')
    this.#kept?.set(this.#id, this.#local)
    return xid
  }

  get #prepareText(): string {
    return `prepare transaction ${literal(this.#id)}`
  }

  release(): void {
    if (this.#kept?.delete(this.#id) === true) this.#local.release()
  }

  async commit(): Promise<void> {
    await this.#local.end('commit', 'COMMIT')
  }

  async rollback(): Promise<void> {
    if (!this.#local.isEnded) {
      await this.#local.end('rollback', 'ROLLBACK').catch(() => undefined)
      return
    }
    // After a lost answer the database may hold the promise.
    await this.#preparing?.catch(() => undefined)
    await this.#resource.finish({ id: this.#id, evidence: '' }, 'rollback').catch(() => undefined)
  }
}

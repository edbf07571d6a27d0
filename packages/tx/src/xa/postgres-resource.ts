import { postgresLiteral, type SqlDriver, sqlFailureOf } from '@lockstep/drivers'
import { hasPooler, sqlOf, withReserve } from '@lockstep/drivers/internal'
import type { Milliseconds } from '@lockstep/process'
import type { Branch, BranchEnd, BranchKey, BranchOptions, Resource } from '../core/resource.ts'
import { resourceDrivers } from '../core/resource-drivers.ts'
import { withQueryTimeout } from '../local/query-timeout.ts'
import { withBranchDeadline } from '../local/connection.ts'
import { driverOf } from '../local/client-checks.ts'
import { type GlobalLockOptions, parseGlobalLockCheck } from '../local/lock-wait.ts'
import {
  endByEvidence,
  selectEvidence,
  selectWriterEvidence,
  evidenceVersions,
} from '../local/postgres/evidence.ts'
import { abortedTransactionError, LocalTransaction } from '../local/postgres/local-transaction.ts'
import type {
  PostgresConnection,
  PostgresSession,
  PostgresSource,
} from '../local/postgres/postgres-client.ts'
import { hasNotifyingFunction, notifies, notifiersIn } from '../local/postgres/notifications.ts'
import { WriteDetector } from '../local/postgres/write-detector.ts'

/**
 * A prepared transaction belongs to the current role, and the pool's role could not finish another role's. So
 * the original role is restored before the prepare, once the deferred triggers have run under the work's
 * role.
 */
function restoreRole([row]: readonly unknown[]): string {
  const { role = 'none' } = Object(row) as { readonly role?: unknown }
  return `set constraints all immediate; set role ${postgresLiteral(String(role))}`
}

/** A `select` would take the snapshot, after which the work could not choose its isolation level. */
const showRole = 'show role'

/** The connections of prepared branches that wait for their decision, by branch ID. */
type KeptConnections = Map<string, Pick<LocalTransaction, 'releaseAfter'>>

/** The resource's state that a branch uses. */
interface BranchContext {
  readonly resource: Pick<Resource, 'finish'>
  readonly kept: KeptConnections
  /** Whether a pooler such as PgBouncer is in front of the database. */
  readonly isPooled: boolean
  readonly isDetached: boolean
}

/**
 * A PostgreSQL database, from version 13 on. The server needs `max_prepared_transactions` above 0:
 * one for each transaction at the same time.
 *
 * All coordinators that share a database must use the same user, or a superuser: PostgreSQL lets
 * nobody else end a prepared transaction.
 *
 * A PGlite needs `startParams` with `-c`, `max_prepared_transactions=16` after its own defaults.
 *
 * `transaction.on` does not wait for its `BEGIN`, so enlisting all participants first overlaps these round trips. A
 * branch may use savepoints and switch roles; it is prepared as the pool's role, after its deferred triggers. One
 * that only notifies counts as a writer. The scan for `COMMIT` also refuses the `END` of `BEGIN ATOMIC`.
 */
export class PostgresResource<Connection extends PostgresConnection = PostgresConnection>
  implements Resource<PostgresSession<Connection>>
{
  readonly #driver: SqlDriver<Connection>
  /** Uses the reserve connection to list and finish prepared branches, whose waiters may have exhausted the pool. */
  readonly #withReserve: SqlDriver
  readonly #kept: KeptConnections = new Map()
  readonly #globalLockCheck: GlobalLockOptions['globalLockCheck']

  constructor(database: PostgresSource<Connection>, options?: GlobalLockOptions) {
    this.#globalLockCheck = parseGlobalLockCheck(options)
    this.#driver = driverOf(database, 'postgres')
    resourceDrivers.set(this, this.#driver)
    this.#withReserve = withReserve(this.#driver)
  }

  async begin(options: BranchOptions): Promise<Branch<PostgresSession<Connection>>> {
    const { id, timeoutMs, isDetached = false } = options
    await this.#driver.require('XA', evidenceVersions)
    return await withBranchDeadline(options, async (deadline) => {
      const isPooled = await hasPooler(this.#driver, deadline)
      const local = await LocalTransaction.begin(this.#driver, deadline, {
        id,
        timeoutMs,
        branch: options,
        globalLockCheck: this.#globalLockCheck,
        settings: [showRole],
      })
      const context = { resource: this, kept: this.#kept, isPooled, isDetached }
      return new PostgresBranch(local, id, context)
    })
  }

  async prepared(prefix: string): Promise<readonly string[]> {
    // The view shows the prepared transactions of all databases of the server.
    const { rows } = await withQueryTimeout(
      this.#withReserve.query(
        'select gid from pg_prepared_xacts where database = current_database() and starts_with(gid, $1)',
        [prefix],
      ),
    )
    return rows.map(({ gid }) => String(gid))
  }

  async ages(prefix: string): Promise<ReadonlyMap<string, Milliseconds>> {
    const sql = `select gid, round(extract(epoch from now() - prepared) * 1000)::text as age
      from pg_prepared_xacts where database = current_database() and starts_with(gid, $1)`
    const { rows } = await withQueryTimeout(this.#withReserve.query(sql, [prefix]))
    return new Map(rows.map(({ gid, age }) => [String(gid), Number(age)]))
  }

  async finish(branch: BranchKey, decision: 'commit' | 'rollback'): Promise<BranchEnd> {
    const sql = `${decision} prepared ${postgresLiteral(branch.id)}`
    const kept = this.#kept.get(branch.id)
    this.#kept.delete(branch.id)
    try {
      // `query` may open a transaction, in which this statement cannot run.
      await (kept === undefined
        ? withQueryTimeout(this.#withReserve.execute(sql))
        : kept.releaseAfter(sql))
      return decision === 'commit' ? 'committed' : 'rolled-back'
    } catch (error) {
      if (sqlFailureOf(error) !== 'missing-transaction') throw error
      return endByEvidence(this.#withReserve, branch.evidence, 'prepared')
    }
  }

  endOf({ evidence }: BranchKey): Promise<BranchEnd> {
    return endByEvidence(this.#withReserve, evidence, 'unprepared')
  }
}

class PostgresBranch<Connection extends PostgresConnection>
  implements Branch<PostgresSession<Connection>>
{
  readonly session: PostgresSession<Connection>
  readonly #local: LocalTransaction<Connection>
  readonly #writes = new WriteDetector()
  readonly #id: string
  readonly #context: BranchContext
  /** The request to prepare, once it was sent. */
  #preparing: Promise<string> | undefined
  #hasNotified = false

  constructor(local: LocalTransaction<Connection>, id: string, context: BranchContext) {
    this.#local = local
    this.#id = id
    this.#context = context
    const query = (...statement: Parameters<PostgresConnection['query']>): unknown => {
      this.#hasNotified ||= notifies(sqlOf(statement))
      // With a cursor or a callback, `pg` returns no promise.
      const result = local.run(...statement)
      return result instanceof Promise ? result.then(this.#writes.observe) : result
    }
    this.session = { query: query as Connection['query'] }
  }

  async changes(): Promise<string | undefined> {
    this.#local.close()
    // A read-only branch commits at its vote, which would deliver a notification before the decision.
    const isWriter =
      this.#writes.hasWritten || this.#hasNotified || (await notifiersIn(this.#local)).length > 0
    this.#local.throwIfEnded()
    const xid = `case when ${isWriter || hasNotifyingFunction} then pg_current_xact_id() else pg_current_xact_id_if_assigned() end`
    const { rows } = await this.#local.own.query(selectEvidence(xid))
    return rows[0]?.['xid'] ?? undefined
  }

  async prepare(): Promise<void> {
    this.#preparing = this.#prepareAfter('', 'release')
    await this.#preparing
  }

  quickVote(): (() => Promise<string>) | undefined {
    if (!this.#writes.hasWritten) return undefined
    return () => (this.#preparing = this.#prepareAndKeep())
  }

  /** The decision comes soon, and is faster on the same connection. */
  async #prepareAndKeep(): Promise<string> {
    this.#local.close()
    return await this.#prepareAfter(`${selectWriterEvidence('pg_current_xact_id()')}; `, 'keep')
  }

  async #prepareAfter(sql: string, preferred: 'keep' | 'release'): Promise<string> {
    const { isPooled, isDetached, kept } = this.#context
    const wanted = isPooled ? 'pin' : preferred
    // Without a spare connection, the log might find all of them kept.
    const then = this.#local.leavesSpare && !isDetached ? wanted : 'release'
    const prepare = `${sql}${restoreRole(this.#local.openingRows())}; prepare transaction ${postgresLiteral(this.#id)}`
    const xid = await this.#local.end(prepare, 'PREPARE', then).catch(explainPrepareError)
    if (then !== 'release') kept.set(this.#id, this.#local)
    return xid
  }

  release(): void {
    if (this.#context.kept.delete(this.#id)) this.#local.release()
  }

  async commit(): Promise<void> {
    await this.#local.end('commit', 'COMMIT')
  }

  async rollback(): Promise<void> {
    if (!this.#local.isEnded) return await this.#local.rollback()
    // If the response was lost, the branch may be prepared.
    await this.#preparing?.catch(() => undefined)
    await this.#context.resource
      .finish({ id: this.#id, evidence: '' }, 'rollback')
      .catch(() => undefined)
  }
}

/** Explains why `PREPARE TRANSACTION` failed. Callers read the code of the server's error, so that error stays. */
function explainPrepareError(cause: unknown): never {
  // The statements before it are refused, so the server never answers with `ROLLBACK`.
  if (sqlFailureOf(cause) === 'failed-transaction') throw abortedTransactionError(cause)
  if (cause instanceof Error && /PREPARE.*temporary/.test(cause.message))
    cause.message += ". Sequelize's findOrCreate makes such an object; use findCreateFind"
  throw cause
}

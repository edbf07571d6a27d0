import { type Milliseconds, orAborted, type Signal, systemClock } from '@lockstep/process'
import { DriverError } from '../driver-error.ts'
import type { ServerRisk } from '../server-risks.ts'
import type { Probe, SqlAdapter } from './adapter.ts'
import { perStatementRunner, onConnection, SingleConnection } from './connections.ts'
import { requireExisting } from './existing-objects.ts'
import { isPermissionDenied, type SqlFailure, sqlFailureOf } from './failures.ts'
import { holderOf } from './overflow.ts'
import type {
  SqlConnection,
  SqlDefaults,
  SqlDialect,
  SqlDriver,
  SqlResult,
  SqlRunner,
  SqlValue,
  TextRow,
} from './port.ts'
import { checkVersion, oldestVersions, type SqlServer, type SqlVersions } from './versions.ts'

/** Every conflict has a winner, so reaching this limit takes as many concurrent statements. */
const conflictsMax = 1_000
/** Each of these failures means that another process has created one more object. */
const duplicatesMax = 50

/** A pending probe may be stuck on a dead connection, so callers start a new one after this time. */
const probeSharedMs: Milliseconds = 1_000

/** The TTL of cached risks: an operator can change a setting, and a failover changes the server. */
const risksTtlMs: Milliseconds = 10_000

const standardDefaults: SqlDefaults = { isDurable: true, autocommits: true, completion: '' }

/** Each client's drivers, by their `checksServer`. */
const driversByClient = new WeakMap<object, Map<boolean | undefined, SqlDriver>>()
const clients = new WeakMap<object, object>()

/** Whether two drivers are known to use different pools or connections. */
export function haveDifferentClients(one: object, other: object): boolean {
  return clients.has(one) && clients.has(other) && clients.get(one) !== clients.get(other)
}

/** Caches one driver per client, so that the server is probed once. */
export function driverFor<Client>(
  client: object,
  adapt: () => SqlAdapter<Client>,
  checksServer?: boolean,
): SqlDriver<Client> {
  const drivers = driversByClient.get(client) ?? new Map<boolean | undefined, SqlDriver>()
  const driver = drivers.get(checksServer) ?? new CommonDriver(client, adapt(), checksServer)
  driversByClient.set(client, drivers.set(checksServer, driver))
  clients.set(driver, client)
  return driver as SqlDriver<Client>
}

/** The driver logic that all client libraries share. */
export class CommonDriver<Client> implements SqlDriver<Client> {
  readonly dialect: SqlDialect
  readonly direct: SqlRunner
  readonly isPool: boolean
  /** The application's client or pool. */
  readonly applicationClient: object
  readonly checksServer: boolean | undefined
  readonly #adapter: SqlAdapter<Client>
  readonly #connections: { connect(signal: Signal | undefined): Promise<SqlConnection<Client>> }
  #probing: { readonly result: Promise<Probe>; readonly until: Milliseconds } | undefined
  #probe: Probe | undefined
  #probedAtMs: Milliseconds = 0

  /** `undefined` for a custom driver, and for a proxy, whose own `query` must be called. */
  static of(driver: SqlDriver): CommonDriver<unknown> | undefined {
    return #adapter in driver ? driver : undefined
  }

  constructor(applicationClient: object, adapter: SqlAdapter<Client>, checksServer?: boolean) {
    const { direct, source } = adapter
    this.dialect = direct.dialect
    this.direct = direct
    this.isPool = source.type === 'pool'
    this.applicationClient = applicationClient
    this.checksServer = checksServer
    this.#adapter = adapter
    this.#connections =
      source.type === 'pool'
        ? source
        : new SingleConnection(applicationClient, direct, source.client)
    if (adapter.probe === undefined) this.#probe = { server: undefined }
  }

  /** A driver like this one, whose connections all come from `connect`. A single connection has no other source. */
  withConnect(connect: (signal?: Signal) => Promise<SqlConnection<Client>>): SqlDriver<Client> {
    const { probe, autocommit, source } = this.#adapter
    if (source.type === 'single') return this
    const { autocommitOn } = source
    const adapter: SqlAdapter<Client> = {
      probe,
      direct: perStatementRunner(this.dialect, connect),
      autocommit:
        autocommit &&
        autocommitOn &&
        ((sql, values) => onConnection(connect, ({ client }) => autocommitOn(client)(sql, values))),
      source: { ...source, connect },
    }
    return new CommonDriver(this.applicationClient, adapter, this.checksServer)
  }

  get connectionsMax(): number | undefined {
    const { source } = this.#adapter
    return source.type === 'pool' ? source.size : 1
  }

  get isProbed(): boolean {
    return this.#probe !== undefined
  }

  placeholder(position: number): string {
    return this.dialect === 'postgres' ? `$${position}` : '?'
  }

  async connect(signal?: Signal): Promise<SqlConnection<Client>> {
    if (this.#probe === undefined) await orAborted(this.#probed(), signal)
    return this.#connect(signal)
  }

  async query(sql: string, values?: readonly string[]): Promise<SqlResult<TextRow>> {
    const defaults = defaultsOf(this.#probe ?? (await this.#probed()))
    if (!defaults.isDurable) return this.write(sql, values, true)
    const work = (runner: SqlRunner): Promise<SqlResult<TextRow>> => runner.query(sql, values)
    return retryOn('conflict', conflictsMax, () =>
      defaults.autocommits || !this.isPool
        ? this.#exclusively(work)
        : this.#committed(defaults, work),
    )
  }

  /**
   * Like `query`, but trusts no setting of the session, which may have changed since the probe.
   *
   * @throws {DriverError} `unsupported-client` in a transaction of the application, unless it `mayJoin` one.
   */
  async write(
    sql: string,
    values: readonly string[] | undefined,
    mayJoin: boolean,
  ): Promise<SqlResult<TextRow>> {
    const { autocommit, source } = this.#adapter
    const { autocommits } = defaultsOf(this.#probe ?? (await this.#probed()))
    if (autocommit === undefined || (this.isPool && !autocommits)) return this.query(sql, values)
    const work = async (): Promise<SqlResult<TextRow>> => {
      if (!mayJoin && source.type === 'single' && (await source.isInTransaction()))
        throw inTransactionError()
      // The application can begin a transaction at any moment, so only the response is conclusive.
      const { result, isCommitted } = await autocommit(sql, values)
      if (isCommitted || mayJoin) return result
      throw inTransactionError()
    }
    // `autocommit` takes a pool's connection itself.
    return retryOn('conflict', conflictsMax, () => (this.isPool ? work() : this.#exclusively(work)))
  }

  /** The server's relevant risks. A caller that `refuses` them gets none from the cache, so a fix takes effect immediately. */
  async risks(
    isRelevant: (risk: ServerRisk) => boolean,
    refuses: boolean,
  ): Promise<readonly ServerRisk[]> {
    if (this.#adapter.probe === undefined) return []
    const isFresh = systemClock.elapsed() < this.#probedAtMs + risksTtlMs
    const cached = isFresh ? this.#probe?.risks?.filter(isRelevant) : undefined
    if (cached !== undefined && (cached.length === 0 || !refuses)) return cached
    return (await this.#probed()).risks?.filter(isRelevant) ?? []
  }

  async execute(sql: string, values?: readonly SqlValue[]): Promise<SqlResult> {
    if (this.#probe === undefined) await this.#probed()
    return this.#exclusively((runner) => runner.execute(sql, values))
  }

  async create(...statements: readonly string[]): Promise<void> {
    await createAll(this, statements)
  }

  async server(): Promise<SqlServer | undefined> {
    return (this.#probe ?? (await this.#probed())).server
  }

  async defaults(): Promise<SqlDefaults> {
    return defaultsOf(this.#probe ?? (await this.#probed()))
  }

  async require(feature: string, versions: SqlVersions): Promise<void> {
    checkVersion(await this.server(), feature, versions)
  }

  /** Concurrent callers share one probe. After a failure the next caller retries. */
  #probed(): Promise<Probe> {
    const now = systemClock.elapsed()
    if (this.#probing === undefined || now >= this.#probing.until) {
      const result = this.#runProbe().finally(() => (this.#probing = undefined))
      this.#probing = { result, until: now + probeSharedMs }
    }
    return this.#probing.result
  }

  async #runProbe(): Promise<Probe> {
    const { probe } = this.#adapter
    const [row = {}] = probe === undefined ? [] : (await this.direct.query(probe.sql)).rows
    const found = probe?.read(row) ?? { server: undefined }
    checkVersion(found.server, 'Lockstep', oldestVersions)
    this.#probe = found
    this.#probedAtMs = systemClock.elapsed()
    return found
  }

  #connect(signal?: Signal): Promise<SqlConnection<Client>> {
    const primary = this.#connections.connect(signal)
    return (holderOf(this)?.take(primary) as typeof primary | undefined) ?? primary
  }

  async #exclusively<Result>(work: (runner: SqlRunner) => Promise<Result>): Promise<Result> {
    if (this.isPool && holderOf(this)?.isNested !== true) return work(this.direct)
    const connection = await this.#connect()
    try {
      return await work(connection)
    } finally {
      connection.release()
    }
  }

  async #committed<Result>(
    { completion }: SqlDefaults,
    work: (runner: SqlRunner) => Promise<Result>,
  ): Promise<Result> {
    const connection = await this.#connect()
    try {
      await connection.query('start transaction')
      const result = await work(connection)
      await connection.query(`commit${completion}`)
      return result
    } catch (error) {
      await connection.query(`rollback${completion}`).catch(() => connection.release(true))
      throw error
    } finally {
      connection.release()
    }
  }
}

function defaultsOf({ defaults }: Probe): SqlDefaults {
  return { ...standardDefaults, ...defaults }
}

function inTransactionError(): DriverError {
  const text =
    'this connection is in a transaction or has autocommit off, so a rollback would undo the write: give a pool or a connection of its own, or accept the risk with checksServer: false'
  return new DriverError('unsupported-client', text)
}

/**
 * `if not exists` does not see an object that another process is creating. The loser fails once the winner
 * has committed, so its next attempt finds the object.
 *
 * The server checks the privilege first, so it refuses a restricted role even if there is nothing to create.
 */
export async function createAll(
  runner: Pick<SqlRunner, 'dialect' | 'query'>,
  statements: readonly string[],
): Promise<void> {
  for (const sql of statements) {
    try {
      await retryOn('duplicate', duplicatesMax, () => runner.query(sql))
    } catch (error) {
      if (!isPermissionDenied(error)) throw error
      await requireExisting(runner, sql, error)
    }
  }
}

async function retryOn<Result>(
  failure: SqlFailure,
  attemptsMax: number,
  attempt: () => Promise<Result>,
): Promise<Result> {
  let first: unknown
  for (let attempts = 1; ; attempts++) {
    try {
      return await attempt()
    } catch (error) {
      const found = sqlFailureOf(error)
      // The statement was inside the application's transaction, which its first failure has aborted.
      if (found === 'failed-transaction') throw first ?? error
      if (found !== failure || attempts === attemptsMax) throw error
      first ??= error
    }
  }
}

import type { SqlDriver } from '@lockstep/drivers'
import { haveDifferentClients, markAsProxyOf } from '@lockstep/drivers/internal'
import { enableTransactionTracking, warn } from '@lockstep/process/internal'
import { asCurrent, type CurrentTransaction, currentTransaction, Vetoes } from '../core/current.ts'
import { checkResourceName } from '../core/transaction-id.ts'
import { transactionOver, TxError } from '../core/tx-error.ts'
import { BranchConnection } from './branch-connection.ts'

// Enables async context tracking on import, so that a pool created in the middle of a transaction finds that
// transaction too.
if (enableTransactionTracking() === undefined) {
  throw new TxError('invalid-option', 'this needs AsyncLocalStorage, which browsers lack')
}

/** Runs work whose statements commit by themselves, even if it is called in a global transaction. */
export function outsideTransaction<Value>(work: () => Promise<Value>): Promise<Value> {
  return asCurrent(undefined, work)
}

/** The members that a transaction-aware ORM pool adds to those of its client library. */
export interface Following {
  /** A replacement for the client library: TypeORM's `driver`, and Sequelize's `dialectModule`. */
  readonly module: object
  /**
   * Runs work with its statements routed to a local session, such as that of a TCC action, a `Barrier` or an
   * `Outbox`.
   */
  inSession<Value>(session: object, work: () => Promise<Value>): Promise<Value>
}

/** Resolves one resource's branch in the current transaction. */
export class BranchResolver {
  readonly #resource: string
  readonly #emptyResult: () => unknown
  readonly #driver: SqlDriver
  #hasWarned = false

  /** @throws {TxError} `invalid-option`. */
  constructor(resource: string, emptyResult: () => unknown, driver: SqlDriver) {
    if (typeof resource !== 'string')
      throw new TxError('invalid-option', 'give the name that the database has among the resources')
    checkResourceName(resource)
    this.#resource = resource
    this.#emptyResult = emptyResult
    this.#driver = driver
  }

  /** `undefined` outside of a transaction. */
  currentConnection(): BranchConnection | undefined {
    const transaction = currentTransaction()
    return (
      transaction &&
      new BranchConnection(
        transaction,
        this.#resource,
        this.#driver.dialect,
        this.#emptyResult,
        this.#warnIfOtherPool,
      )
    )
  }

  /** Two pools may connect to the same database, so this only warns. */
  readonly #warnIfOtherPool = (transaction: CurrentTransaction): void => {
    const theirs = this.#hasWarned ? undefined : transaction.driverOf?.(this.#resource)
    if (theirs === undefined || !haveDifferentClients(theirs, this.#driver)) return
    this.#hasWarned = true
    warn(
      `the resource '${this.#resource}' has another pool than the ORM. In a transaction, the ORM writes to the database of the resource. Give both the same pool`,
    )
  }

  readonly inSession: Following['inSession'] = async (session, work) => {
    const vetoes = new Vetoes()
    const local = {
      id: 'the local transaction of this session',
      isOpen: true,
      veto: (reason: string) => vetoes.add(reason),
      on: async (resource: string) => {
        if (!local.isOpen) throw transactionOver(local.id)
        if (resource === this.#resource) return session
        throw new TxError('invalid-option', `this session is not one of '${resource}'`)
      },
    }
    const value = await asCurrent(local, work).finally(() => (local.isOpen = false))
    vetoes.throwIfAny()
    return value
  }
}

/**
 * A proxy of a pool that overrides these members. All others, such as its counts and events, are those of the
 * real pool.
 *
 * It is not an instance of the library's class. So Prisma treats it as settings, copies them, and hits a
 * getter that throws.
 */
export function proxyPool<Pool extends object>(
  pool: Pool,
  driver: SqlDriver,
  members: object,
): Pool & Following {
  // Drizzle recognizes a pool by the name of its class, which a minifier would change.
  const own = Object.assign(Object.create({ constructor: { name: 'OrmPool' } }) as object, members)
  Object.defineProperty(own, 'connectionString', { enumerable: true, get: refuseAsSettings })
  // Ids and locks must outlive a rollback, so their stores go to the real pool.
  return new Proxy(markAsProxyOf(driver, own), {
    get: (_, name): unknown => {
      if (name in own) return Reflect.get(own, name)
      const found: unknown = Reflect.get(pool, name)
      return typeof found === 'function' ? found.bind(pool) : found
    },
  }) as Pool & Following
}

function refuseAsSettings(): never {
  const text =
    'this pool follows global transactions, and cannot serve as settings. Prisma is not supported: it sends the queries of one tick in the transaction of the first caller'
  throw new TxError('invalid-option', text)
}

export type Callback = (error: unknown, ...results: readonly unknown[]) => void

/** Passes a result to the callback if there is one. Otherwise returns the promise. */
export function callbackOrPromise<Value>(
  result: Promise<Value>,
  reply: Callback | undefined,
  more: (value: Value) => readonly unknown[] = () => [],
): Promise<Value> | undefined {
  if (reply === undefined) return result
  result.then((value) => reply(null, value, ...more(value)), reply)
  return undefined
}

function itself(this: unknown): unknown {
  return this
}

/** The methods of an emitter that never emits. A branch connection reports errors by its statements. */
export const noopEmitter: object = {
  on: itself,
  once: itself,
  off: itself,
  removeListener: itself,
  setMaxListeners: itself,
  listeners: () => [],
}

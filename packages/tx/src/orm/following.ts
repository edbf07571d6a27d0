import type { SqlDriver } from '@lockstep/drivers'
import { haveDifferentClients, standingInFor } from '@lockstep/drivers/internal'
import { followTransactions, warn } from '@lockstep/process/internal'
import { asCurrent, type CurrentTransaction, currentTransaction, Vetoes } from '../core/current.ts'
import { checkResourceName } from '../core/transaction-id.ts'
import { TxError } from '../core/tx-error.ts'
import { Borrower } from './borrower.ts'

// On import, so that a pool which is created in the middle of a transaction finds that transaction too.
if (followTransactions() === undefined) {
  throw new TxError('invalid-option', 'this needs AsyncLocalStorage, which browsers lack')
}

/** Runs work whose statements commit by themselves, even if it is called in a global transaction. */
export function outsideTransaction<Value>(work: () => Promise<Value>): Promise<Value> {
  return asCurrent(undefined, work)
}

/** What a pool for ORMs has besides the methods of its client library. */
export interface Following {
  /** Stands in for the client library: TypeORM's `driver`, and Sequelize's `dialectModule`. */
  readonly module: object
  /**
   * Runs work whose statements go to the session of a local transaction, such as that of a TCC action, a
   * `Barrier` or an `Outbox`.
   */
  inSession<Value>(session: object, work: () => Promise<Value>): Promise<Value>
}

/** Finds the branch of one resource in the transaction of the code that asks. */
export class Follower {
  readonly #resource: string
  readonly #nothing: () => unknown
  readonly #driver: SqlDriver
  #hasWarned = false

  /** @throws {TxError} `invalid-option`. */
  constructor(resource: string, nothing: () => unknown, driver: SqlDriver) {
    if (typeof resource !== 'string')
      throw new TxError('invalid-option', 'give the name that the database has among the resources')
    checkResourceName(resource)
    this.#resource = resource
    this.#nothing = nothing
    this.#driver = driver
  }

  /** `undefined` outside of a transaction. */
  borrow(): Borrower | undefined {
    const transaction = currentTransaction()
    return transaction && new Borrower(transaction, this.#resource, this.#nothing, this.#compare)
  }

  /** Two pools may lead to one database, so this is no refusal. */
  readonly #compare = (transaction: CurrentTransaction): void => {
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
        if (!local.isOpen) throw new TxError('transaction-over', `${local.id} has ended already`)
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
 * A pool with these members. All others, such as its counts and events, are those of the real pool.
 *
 * It is no instance of the library's class. So Prisma takes it for settings, copies them, and meets a refusal.
 */
export function inPlaceOf<Pool extends object>(
  pool: Pool,
  driver: SqlDriver,
  members: object,
): Pool & Following {
  // Drizzle knows a pool by the name of its class, which a minifier would change.
  const own = Object.assign(Object.create({ constructor: { name: 'OrmPool' } }) as object, members)
  Object.defineProperty(own, 'connectionString', { enumerable: true, get: refuseAsSettings })
  // Ids and locks must outlive a rollback, so their stores go to the real pool.
  return new Proxy(standingInFor(driver, own), {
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

type Callback = (error: unknown, ...results: readonly unknown[]) => void

/** Hands a result to the callback if there is one. Otherwise returns the promise. */
export function replied<Value>(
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

/** The methods of an emitter that never emits. A borrowed connection reports errors by its statements. */
export const quiet: object = {
  on: itself,
  once: itself,
  off: itself,
  removeListener: itself,
  setMaxListeners: itself,
  listeners: () => [],
}

/**
 * Locks that methods hold for their transactions.
 *
 * A lock that is released before the commit lets the next holder read the old row. And any lock can expire. So the
 * lock is taken before the transaction begins and released after it has ended, and the database checks its token.
 */
import { Annotation } from '@lockstep/framework/aop'
import type { SqlSessionTemplate } from '@lockstep/framework/sql-session'
import { TransactionError, type Transactions } from '@lockstep/framework/transactions'
import type { AcquireOptions, Lock, Locks } from '@lockstep/lock'
import { enterSqlFence } from '@lockstep/lock/internal'
import type { Milliseconds, Signal } from '@lockstep/process'
import { checkOptions, InvalidOptionError, option, Semaphore } from '@lockstep/process/async'
import { carryFencingToken, fencingTokenOf } from '@lockstep/tx'
import { asyncVariable } from './async-variable.ts'
import { asGlobal, currentAction, type FencingToken } from './current-transaction.ts'
import { currentScope } from './transaction-scope.ts'

/** The lock of a method. */
export interface LockAttributes extends Pick<AcquireOptions, 'ttlMs' | 'waitMs'> {
  /** Names the locked resource from the method's arguments. Several are locked in the order of their names. */
  readonly resource: (...parameters: never[]) => string | readonly string[]
}

/**
 * Marks a method that holds a lock until its transaction has ended: `locked.on(Stock, 'take', { resource })`. The
 * method is transactional even without that mark. The service's database checks the lock's fencing token first, and
 * the transaction rolls back if the lock is lost.
 *
 * The token travels with a global transaction. A method that the transaction reaches later, in any service, re-enters
 * the lock, and its own database checks the token too.
 */
export const locked: Annotation<LockAttributes> = new Annotation('locked')

/** @throws {InvalidOptionError} */
export function checkLockAttributes(attributes: LockAttributes): void {
  checkOptions(attributes, {
    resource: option.required(option.callback),
    ttlMs: option.duration(),
    waitMs: option.duration({ min: 0 }),
  })
}

/** Runs work in the method's transaction, which it begins or joins. */
type Transact = (work: () => Promise<unknown>) => unknown

/** One call of a locked method. */
interface LockedCall {
  readonly parameters: readonly unknown[]
  /** The transaction that it will join, if any. */
  readonly joined: object | undefined
  /** The method's own limits, which also end its wait for the locks. */
  readonly timeoutMs: Milliseconds | undefined
  readonly signal: Signal | undefined
}

/** The default of `AcquireOptions.waitMs`. */
const defaultWaitMs: Milliseconds = 10_000

/** Acquires the locks of methods, and passes their fences in one database. */
export class MethodLocks {
  readonly #locks: Locks | undefined
  readonly #sql: SqlSessionTemplate
  readonly #transactions: Transactions<unknown>
  /** The locks that methods of this service have entered, by transaction. */
  readonly #entered = new WeakMap<object, Map<string, number>>()
  /**
   * A lock does not exclude the methods of its own transaction. So those that run in parallel take turns, within the
   * locked method that has called them, or else within the transaction.
   */
  readonly #caller = asyncVariable<{ readonly transaction: object; readonly turns: Semaphore }>()
  readonly #turns = new WeakMap<object, Semaphore>()

  constructor(
    locks: Locks | undefined,
    sql: SqlSessionTemplate,
    transactions: Transactions<unknown>,
  ) {
    this.#locks = locks
    this.#sql = sql
    this.#transactions = transactions
  }

  /** The tokens that each action of a transaction must show the database. */
  tokensOf(transaction: object): readonly FencingToken[] {
    const entered = this.#entered.get(transaction) ?? []
    const tokens = Array.from(entered, ([resource, token]) => ({ resource, token }))
    return tokens.toSorted((a, b) => (a.resource < b.resource ? -1 : 1))
  }

  /** Runs a method under its locks. */
  hold(
    attributes: LockAttributes,
    call: LockedCall,
    transact: Transact,
    method: () => unknown,
  ): Promise<unknown> {
    const { joined, signal } = call
    const inTurn = (): unknown => {
      const transaction = this.#transactions.current() as object
      return this.#caller.run({ transaction, turns: new Semaphore() }, method)
    }
    const held = (): Promise<unknown> => this.#hold(attributes, call, transact, inTurn)
    if (joined === undefined) return held()
    const caller = this.#caller.getStore()
    if (!this.#turns.has(joined)) this.#turns.set(joined, new Semaphore())
    const turns = caller?.transaction === joined ? caller.turns : this.#turns.get(joined)
    // The transaction must wait for a call that waits for its turn.
    return this.#transactions.run(() => (turns as Semaphore).run(held, signal), {
      undoes: () => false,
    })
  }

  async #hold(
    { resource: resourceOf, ttlMs, waitMs = defaultWaitMs }: LockAttributes,
    { parameters, joined, timeoutMs = waitMs, signal }: LockedCall,
    transact: Transact,
    method: () => unknown,
  ): Promise<unknown> {
    const options = {
      waitMs: Math.min(waitMs, timeoutMs),
      ...(ttlMs && { ttlMs }),
      ...(signal && { signal }),
    }
    const acquired: Lock[] = []
    const release = (): Promise<unknown> => Promise.all(acquired.map((lock) => lock.release()))
    let isReleasedLater = false
    try {
      const tokens: FencingToken[] = []
      for (const resource of namesIn(resourceOf(...(parameters as never[])))) {
        if (joined !== undefined && isHeldByAction(resource)) continue
        const carried = joined && this.#tokenIn(joined, resource)
        const lock =
          carried === undefined
            ? await this.#acquire(resource, options as AcquireOptions)
            : undefined
        if (lock !== undefined) acquired.push(lock)
        tokens.push({ resource, token: carried ?? (lock as Lock).token })
      }
      return await transact(async () => {
        isReleasedLater = joined !== undefined && this.#releaseAtEnd(release)
        return await this.#whileHeld(acquired, () => this.#enter(tokens).then(method))
      })
    } finally {
      if (!isReleasedLater) await release()
    }
  }

  #tokenIn(transaction: object, resource: string): number | undefined {
    const global = asGlobal(transaction)
    return (
      this.#entered.get(transaction)?.get(resource) ?? (global && fencingTokenOf(global, resource))
    )
  }

  #acquire(resource: string, options: AcquireOptions): Promise<Lock> {
    if (this.#locks !== undefined) return this.#locks.acquire(resource, options)
    const text = `no caller holds the lock of '${resource}', and this service has no locks. Lock it in the caller, or give the service locks`
    return Promise.reject(new InvalidOptionError(text))
  }

  /**
   * False if other code ends the transaction, maybe in another process. The lock then ends with the method, and the
   * next holder waits at the fence, whose row the transaction has locked.
   */
  #releaseAtEnd(release: () => unknown): boolean {
    try {
      this.#transactions.afterCompletion(release)
      return true
    } catch (error) {
      if (error instanceof TransactionError && error.code === 'unwanted-transaction') return false
      throw error
    }
  }

  #whileHeld([lock, ...others]: readonly Lock[], work: () => Promise<unknown>): Promise<unknown> {
    if (lock === undefined) return work()
    return this.#transactions.run(() => this.#whileHeld(others, work), { signal: lock.signal })
  }

  async #enter(tokens: readonly FencingToken[]): Promise<void> {
    const transaction = this.#transactions.current() as object
    const global = asGlobal(transaction)
    const entered = this.#entered.get(transaction) ?? new Map<string, number>()
    this.#entered.set(transaction, entered)
    for (const token of tokens) {
      if (global !== undefined) carryFencingToken(global, token)
      entered.set(token.resource, token.token)
    }
    // In these modes only actions reach the database, and each passes the fences itself.
    if (tokens.length === 0 || global?.mode === 'tcc' || global?.mode === 'saga') return
    const complete = await enterSqlFence(this.#sql, tokens)
    if (complete === undefined) return
    // The check of the snapshot would fix one, and hide newer rows from the method. So it comes last, unless the
    // transaction has its snapshot already, or has none at all, as in AT.
    const scope = currentScope()
    if (scope?.last === undefined || scope.hasRead || global?.mode === 'at') await complete()
    else scope.last.push(complete)
  }
}

/** @throws {InvalidOptionError} */
function namesIn(resource: unknown): readonly string[] {
  const names: readonly unknown[] = [resource].flat()
  if (
    names.every(
      (name): name is string => typeof name === 'string' && name !== '' && !name.includes('\0'),
    )
  )
    return [...new Set(names)].toSorted()
  throw new InvalidOptionError(
    'the resource of a locked method must be a name or a list of names, none empty or with NUL',
  )
}

/** @throws {InvalidOptionError} for a new lock within a try, whose cancel would not know of it. */
function isHeldByAction(resource: string): boolean {
  const { tokens = [], global } = currentAction() ?? {}
  const isHeld = tokens.some((one) => one.resource === resource)
  if (isHeld || global === undefined) return isHeld
  const text = `'${resource}' cannot be locked within a twoPhaseAction. Lock the action's own method, or one that calls it`
  throw new InvalidOptionError(text)
}

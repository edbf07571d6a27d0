import type { TransactionAttributes, Transactions } from '@lockstep/framework/transactions'
import { LockError } from '@lockstep/lock'
import type { Milliseconds } from '@lockstep/process'
import { endsWithin } from '@lockstep/process/async'
import { warnOnce } from '@lockstep/process/internal'
import { enclosingBarrier } from '@lockstep/tx/internal'
import { asyncVariable } from './async-variable.ts'
import { ambient, asGlobal } from './current-transaction.ts'
import type { OnlyConnection } from './only-connection.ts'

/** What this service has done in one transaction. */
export interface TransactionScope {
  readonly transaction: unknown
  /** Whether the template has run a plain read, which fixes the snapshot in MySQL. */
  hasRead: boolean
  mayHaveWritten: boolean
  hasIdempotencyKey: boolean
  /** Work that must follow the application's statements. It is missing once that work has begun. */
  last: (() => Promise<void>)[] | undefined
}

const scopes = asyncVariable<TransactionScope>()

export function currentScope(): TransactionScope | undefined {
  return scopes.getStore()
}

/** Records a fact in the current scope, if there is one. */
export function note(fact: 'hasRead' | 'mayHaveWritten' | 'hasIdempotencyKey'): void {
  const scope = currentScope()
  if (scope !== undefined) scope[fact] = true
}

/** Whether the calling code is outside its caller's transaction: that of a `Barrier`, or a global one that it has left. */
export function isBesideCaller(): boolean {
  if (ambient() !== undefined) return false
  const scope = currentScope()
  if (scope?.last === undefined) return enclosingBarrier() !== undefined
  return asGlobal(scope.transaction) !== undefined
}

/** Begins or joins the transaction of some work. */
type Propagate = <R>(work: () => Promise<R>, attributes: TransactionAttributes) => Promise<R>

/** Gives a scope to the outermost work of each transaction. */
export class TransactionScopes {
  readonly #transactions: Transactions<unknown>
  readonly #propagate: Propagate
  readonly #connection: OnlyConnection

  constructor(
    transactions: Transactions<unknown>,
    connection: OnlyConnection,
    propagate: Propagate,
  ) {
    this.#connection = connection
    this.#transactions = transactions
    this.#propagate = propagate
  }

  async run<R>(work: () => R | Promise<R>, attributes: TransactionAttributes = {}): Promise<R> {
    const barrier = enclosingBarrier()
    const { propagation = 'required' } = attributes
    const isApart =
      barrier !== undefined &&
      propagation === 'required' &&
      this.#transactions.current() === undefined
    let scope: TransactionScope | undefined
    const noted = (): R | Promise<R> => {
      scope = currentScope()
      return work()
    }
    const result = await this.#withConnection(attributes, () =>
      this.#propagate(() => this.#enter(noted, attributes), attributes),
    )
    if (isApart && scope?.mayHaveWritten === true && !scope.hasIdempotencyKey) {
      barrier.hasCommittedApart = true
      warnOnce(
        'a transactional method commits apart from the Barrier around it, so a retry after a crash repeats it. Mark the method as idempotent instead',
      )
    }
    return result
  }

  /** Runs the work of a caller's request, which `join` puts into the caller's transaction. */
  runIn<R>(
    transaction: unknown,
    work: () => R | Promise<R>,
    join: (work: () => Promise<R>) => Promise<R>,
  ): Promise<R> {
    return this.#connection.request(transaction, () => join(() => this.#enter(work, {})))
  }

  #withConnection<R>({ propagation }: TransactionAttributes, work: () => Promise<R>): Promise<R> {
    const scope = currentScope()
    const isOpen = scope?.last !== undefined
    // The later phases of an action have a transaction, but no scope.
    const isInside = ambient() !== undefined || (isOpen && scope.transaction !== undefined)
    const suspends = propagation === 'requires-new' || propagation === 'not-supported'
    if (!isInside && !isOpen && !isBesideCaller()) return this.#connection.outermost(work)
    const joins = !suspends && this.#transactions.current() !== undefined
    return joins ? work() : this.#connection.apart(work)
  }

  /** Runs work that is already in its transaction. */
  async #enter<R>(work: () => R | Promise<R>, { undoes }: TransactionAttributes): Promise<R> {
    const transaction = this.#transactions.current()
    const outer = currentScope()
    if (outer?.last !== undefined && outer.transaction === transaction) return await work()
    const facts = { hasRead: false, mayHaveWritten: false, hasIdempotencyKey: false }
    const scope: TransactionScope = { transaction, ...facts, last: [] }
    const end = async (): Promise<void> => {
      const { last = [] } = scope
      scope.last = undefined
      // As a participant, a step that fails causes a rollback, whatever `undoes` says.
      for (const step of last) await this.#propagate(step, {})
    }
    try {
      const result = await scopes.run(scope, () =>
        this.#connection.holding(transaction, async () => await work()),
      )
      await end()
      return result
    } catch (error) {
      if (scope.last?.length && undoes !== undefined && !undoes(error)) await end()
      const stale = scope.last?.length ? await staleSnapshotIn(end()) : undefined
      scope.last = undefined
      throw stale ?? error
    }
  }
}

/** A check may queue behind a statement of the failed work, and must not hold up its rollback. */
const checkMs: Milliseconds = 5_000

/** Work that has read stale rows may fail for a false reason, such as 'no money'. The fence has the true one. */
async function staleSnapshotIn(checks: Promise<void>): Promise<LockError | undefined> {
  let stale: LockError | undefined
  const checked = checks.catch((error: unknown) => {
    if (error instanceof LockError && error.kind === 'conflict' && error.cause === undefined)
      stale = error
  })
  await endsWithin(checked, { timeoutMs: checkMs })
  return stale
}

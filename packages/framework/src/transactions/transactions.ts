import { type AsyncVariable, lastingVariable } from '../ioc/async-variable.ts'
import { TransactionError } from './transaction-error.ts'

/**
 * What work does with the transaction that it finds.
 *
 * | | in a transaction | in none |
 * |---|---|---|
 * | `required` | joins it | begins one |
 * | `requires-new` | begins another one | begins one |
 * | `nested` | can be undone alone, by a savepoint | begins one |
 * | `supports` | joins it | has none |
 * | `not-supported` | has none for a while | has none |
 * | `mandatory` | joins it | is refused |
 * | `never` | is refused | has none |
 */
export type Propagation =
  | 'required'
  | 'requires-new'
  | 'nested'
  | 'supports'
  | 'not-supported'
  | 'mandatory'
  | 'never'

type Action = 'join' | 'begin' | 'nest' | 'leave' | 'refuse'

const actions: Readonly<Record<Propagation, readonly [inside: Action, outside: Action]>> = {
  required: ['join', 'begin'],
  'requires-new': ['begin', 'begin'],
  nested: ['nest', 'begin'],
  supports: ['join', 'leave'],
  'not-supported': ['leave', 'leave'],
  mandatory: ['join', 'refuse'],
  never: ['refuse', 'leave'],
}

/** How some work runs. */
export interface TransactionAttributes {
  /** `required` by default. */
  readonly propagation?: Propagation
  /** Whether a new transaction only reads. False by default. */
  readonly isReadOnly?: boolean
  /** Whether an error of the work undoes its changes. Every error does by default. */
  readonly undoes?: (error: unknown) => boolean
}

/** Begins and ends transactions of one resource, such as a database. */
export interface TransactionManager<T> {
  begin(options: { readonly isReadOnly: boolean }): Promise<T>
  commit(transaction: T): Promise<unknown>
  rollback(transaction: T): Promise<unknown>
  /** Marks the present state, for `nested` work. Returns what undoes all later changes. */
  savepoint?(transaction: T): Promise<() => Promise<unknown>>
}

/** A transaction, or a part of it that can be undone alone. */
interface Unit<T> {
  readonly transaction: T
  /** The error of a part that has failed, in a list, because any value can be thrown. */
  readonly failures: unknown[]
  /** The unit around a nested one. */
  readonly outer: Unit<T> | undefined
  state: 'open' | 'kept' | 'undone'
}

/** Runs work in transactions. The work finds its transaction by `current`, also after an `await`. */
export class Transactions<T> {
  readonly #manager: TransactionManager<T>
  readonly #units: AsyncVariable<Unit<T> | undefined>

  /**
   * `variable` carries the transaction through `await`, and must serve nothing else. By default it is an
   * `AsyncLocalStorage`, which browsers lack.
   */
  constructor(
    manager: TransactionManager<T>,
    variable: {
      getStore(): unknown
      run(value: unknown, work: () => unknown): unknown
    } = lastingVariable(),
  ) {
    this.#manager = manager
    this.#units = variable as AsyncVariable<Unit<T> | undefined>
  }

  /**
   * The transaction of the code that asks, or undefined.
   *
   * @throws {TransactionError} `rolled-back` if the code belongs to work that was undone.
   */
  current(): T | undefined {
    const unit = this.#unit()
    if (unit?.state === 'undone') throw tooLate(unit)
    return unit?.transaction
  }

  /**
   * Runs work and commits its changes, or undoes them if the work fails.
   *
   * Work that joins a transaction commits nothing itself. If it fails, the whole transaction is undone,
   * even if somebody catches the error. If a commit fails, its error replaces one of the work.
   *
   * @throws {TransactionError} and the errors of the work and of the manager.
   */
  async run<R>(work: () => R | Promise<R>, attributes: TransactionAttributes = {}): Promise<R> {
    const { propagation = 'required', isReadOnly = false, undoes = () => true } = attributes
    const outer = this.#unit()
    const [inside, outside] = actions[propagation]
    if (outer === undefined) {
      if (outside === 'refuse') {
        const message = 'this work needs a transaction; begin one around it, or let it be required'
        throw new TransactionError('no-transaction', message)
      }
      return outside === 'begin' ? this.#begin(work, isReadOnly, undoes) : work()
    }
    if (outer.state === 'undone' && inside !== 'begin' && inside !== 'leave') throw tooLate(outer)
    switch (inside) {
      case 'join':
        return joined(outer, work, undoes)
      case 'begin':
        return this.#begin(work, isReadOnly, undoes)
      case 'nest':
        return this.#nest(outer, work, undoes)
      case 'leave':
        return this.#units.run(undefined, work)
      case 'refuse':
        break
    }
    const message = 'this work must not run in a transaction; call it before or after'
    throw new TransactionError('unwanted-transaction', message)
  }

  /** Work may outlive its unit. If the unit was kept, the work belongs to the one around it, or to none. */
  #unit(): Unit<T> | undefined {
    let unit = this.#units.getStore()
    while (unit?.state === 'kept') unit = unit.outer
    return unit
  }

  async #begin<R>(
    work: () => R | Promise<R>,
    isReadOnly: boolean,
    undoes: (error: unknown) => boolean,
  ): Promise<R> {
    const transaction = await this.#manager.begin({ isReadOnly })
    return this.#unitOfWork({ transaction, outer: undefined }, work, undoes, {
      keep: () => this.#manager.commit(transaction),
      undo: () => this.#manager.rollback(transaction),
    })
  }

  async #nest<R>(
    outer: Unit<T>,
    work: () => R | Promise<R>,
    undoes: (error: unknown) => boolean,
  ): Promise<R> {
    const undo = await this.#manager.savepoint?.(outer.transaction)
    if (undo === undefined) {
      const message = 'this manager has no savepoints; use requires-new, or add them to the manager'
      throw new TransactionError('no-savepoints', message)
    }
    return this.#unitOfWork({ transaction: outer.transaction, outer }, work, undoes, {
      keep: async () => undefined,
      // If the part cannot be undone alone, the whole transaction must be undone.
      undo: () => joined(outer, undo, () => true),
    })
  }

  async #unitOfWork<R>(
    place: Pick<Unit<T>, 'transaction' | 'outer'>,
    work: () => R | Promise<R>,
    undoes: (error: unknown) => boolean,
    end: { readonly keep: () => Promise<unknown>; readonly undo: () => Promise<unknown> },
  ): Promise<R> {
    const unit: Unit<T> = { ...place, failures: [], state: 'open' }
    let result: R
    try {
      result = await this.#units.run(unit, () => joined(unit, work, undoes))
    } catch (error) {
      unit.state = endOf(unit)
      if (unit.state === 'kept') await end.keep()
      // The error of the work explains more than one of the end.
      else await end.undo().catch(() => undefined)
      throw error
    }
    unit.state = endOf(unit)
    if (unit.state === 'kept') {
      await end.keep()
      return result
    }
    await end.undo()
    const message = 'the changes were rolled back, because a part of the work has failed'
    throw new TransactionError('rolled-back', message, { cause: unit.failures[0] })
  }
}

function endOf({ failures }: Unit<unknown>): 'kept' | 'undone' {
  return failures.length === 0 ? 'kept' : 'undone'
}

/**
 * The refusal of work that has outlived a rollback. Without a transaction, its changes would stay:
 *
 * 1. The work waits for `Promise.all([debit(), credit()])`.
 * 2. `debit` fails, and the transaction is undone.
 * 3. `credit` goes on, and writes.
 */
function tooLate({ failures }: Unit<unknown>): TransactionError {
  const message =
    'the transaction of this work was rolled back; for changes that must stay, use requires-new'
  return new TransactionError('rolled-back', message, { cause: failures[0] })
}

/** Runs a part of a unit. If the part fails, the whole unit must be undone. */
async function joined<R>(
  unit: Unit<unknown>,
  work: () => R | Promise<R>,
  undoes: (error: unknown) => boolean,
): Promise<R> {
  try {
    return await work()
  } catch (error) {
    if (undoes(error)) unit.failures.push(error)
    throw error
  }
}

/**
 * Object pool: expensive objects are lent, returned and lent again.
 *
 * ```text
 * acquire ──▶ lent ──▶ release ── reset ──▶ idle ──▶ acquire …
 * ```
 *
 * The pool is a relative of the flyweight. Many users share one flyweight at the same time. Users
 * of a pool have an object one after the other. Between two users, `reset` clears its state.
 *
 * When not to use it: for small plain objects, the garbage collector is faster than any pool.
 *
 * Lockstep has the idea in `apps/cli/src/swarm-pool.ts`: threads are expensive to start,
 * so each thread runs many ranges of seeds.
 */
import { checkBound } from '../bound.ts'

/** The error codes of a pool. */
export type PoolFault = 'exhausted' | 'not-lent'

/**
 * All objects are lent, or a returned object is not lent.
 *
 * @example
 * ```ts
 * import { ObjectPool, PoolError } from '@lockstep/patterns/structural/object-pool'
 *
 * const buffers = new ObjectPool({ create: () => [0], reset: () => {}, sizeMax: 1 })
 * try {
 *   buffers.release([0])
 *   throw new Error('the pool took back a foreign object')
 * } catch (error) {
 *   if (!(error instanceof PoolError) || error.code !== 'not-lent') throw error
 * }
 * ```
 */
export class PoolError extends Error {
  override readonly name = 'PoolError'
  readonly code: PoolFault

  constructor(code: PoolFault) {
    super(
      code === 'exhausted'
        ? 'all objects of the pool are in use; release one, or raise sizeMax'
        : 'this object is not from the pool, or was already released',
    )
    this.code = code
  }
}

/** How a pool makes and clears its objects. */
export interface PoolOptions<T extends object> {
  readonly create: () => T
  /** Clears the state that the last user left. If `reset` throws, the pool drops the object. */
  readonly reset: (object: T) => void
  /** The maximum number of objects. */
  readonly sizeMax: number
}

/**
 * Lends each object to one user at a time. All calls are O(1).
 *
 * @example
 * ```ts
 * import { ObjectPool } from '@lockstep/patterns/structural/object-pool'
 *
 * const lists = new ObjectPool<number[]>({
 *   create: () => [],
 *   reset: (list) => (list.length = 0),
 *   sizeMax: 2,
 * })
 * const sum = lists.use((list) => list.push(1, 2))
 * if (sum !== 2 || lists.use((list) => list.length) !== 0)
 *   throw new Error('the list was not cleared')
 * ```
 */
export class ObjectPool<T extends object> {
  readonly #options: PoolOptions<T>
  readonly #idle: T[] = []
  readonly #lent = new Set<T>()

  constructor(options: PoolOptions<T>) {
    checkBound('sizeMax', options.sizeMax, 1)
    this.#options = options
  }

  /** The number of lent objects. */
  get lent(): number {
    return this.#lent.size
  }

  /** Lends an object to one user. Throws `PoolError` 'exhausted'. */
  acquire(): T {
    if (this.#lent.size >= this.#options.sizeMax) throw new PoolError('exhausted')
    const object = this.#idle.pop() ?? this.#options.create()
    this.#lent.add(object)
    return object
  }

  /** Takes an object back. Throws `PoolError` 'not-lent', and the errors of `reset`. */
  release(object: T): void {
    if (!this.#lent.delete(object)) throw new PoolError('not-lent')
    this.#options.reset(object)
    this.#idle.push(object)
  }

  /**
   * Lends an object for one call of `work`. If `work` returns a promise, the object stays lent until
   * the promise has settled.
   */
  use<R>(work: (object: T) => R): R {
    const object = this.acquire()
    let isPending = false
    try {
      const result = work(object)
      if (!(result instanceof Promise)) return result
      isPending = true
      return result.finally(() => this.release(object)) as R
    } finally {
      if (!isPending) this.release(object)
    }
  }
}

/**
 * Flyweight: many places share one object that contains their common data.
 *
 * ```text
 * place 1 (x: 0) ─┐
 * place 2 (x: 8) ─┼──▶ one frozen glyph        the place is extrinsic, the shape intrinsic
 * place 3 (x: 16) ┘
 * ```
 *
 * The shape of a letter is the same everywhere. This intrinsic state lies in one shared, frozen
 * object. The position differs, so this extrinsic state stays outside and is a parameter.
 *
 * `InternPool` returns the same object for equal values, so `===` compares them. It forgets an
 * object after its last user is gone. `ranged` keeps small numbers ready, like `Integer.valueOf` of
 * Java.
 *
 * When not to use it: for objects that change, or below some thousand equal objects. A weak
 * reference costs more than a small object. The pool has one entry for each distinct value in use.
 *
 * Lockstep has the idea in `packages/sim/src/network.ts`: all receivers of a message share one
 * object.
 */

/** A string or number. Two values have the same key if and only if they are equal. */
export type InternKey = string | number | bigint

/**
 * Returns one shared object for all equal values, as long as the object is in use.
 *
 * `intern` is O(1) plus the cost of the key. The first object of a key is frozen and shared. Only
 * its own properties are frozen, and not the objects that they refer to.
 *
 * @example
 * ```ts
 * import { InternPool } from '@lockstep/patterns/structural/flyweight'
 *
 * const points = new InternPool((point: { x: number; y: number }) => `${point.x},${point.y}`)
 * if (points.intern({ x: 1, y: 2 }) !== points.intern({ x: 1, y: 2 }))
 *   throw new Error('equal points are one object')
 * if (points.intern({ x: 1, y: 2 }) === points.intern({ x: 2, y: 1 }))
 *   throw new Error('different points are two objects')
 * ```
 */
export class InternPool<T extends object> {
  readonly #keyOf: (value: T) => InternKey
  readonly #shared = new Map<InternKey, WeakRef<T>>()
  readonly #finalizer: FinalizationRegistry<InternKey>

  constructor(keyOf: (value: T) => InternKey) {
    this.#keyOf = keyOf
    this.#finalizer = new FinalizationRegistry((key) => {
      // A new object may have the same key already.
      if (this.#shared.get(key)?.deref() === undefined) this.#shared.delete(key)
    })
  }

  /**
   * The number of entries. Entries of unused objects count until the garbage collector removes
   * them.
   */
  get size(): number {
    return this.#shared.size
  }

  /** Returns the shared object that equals `value`, or `value` itself if it is the first. */
  intern(value: T): Readonly<T> {
    const key = this.#keyOf(value)
    return this.#shared.get(key)?.deref() ?? this.#add(key, value)
  }

  /** Returns the shared object of a key. Calls `create` only if there is none. */
  of(key: InternKey, create: () => T): Readonly<T> {
    const known = this.#shared.get(key)?.deref()
    if (known !== undefined) return known
    const made = create()
    if (this.#keyOf(made) !== key)
      throw new RangeError(`the created object does not have the key '${key}'`)
    return this.#add(key, made)
  }

  #add(key: InternKey, value: T): T {
    this.#shared.set(key, new WeakRef(Object.freeze(value)))
    this.#finalizer.register(value, key)
    return value
  }
}

/**
 * Returns a function that makes values by number. Values from `min` to `max` are made once and shared.
 *
 * Throws `RangeError` if the range is empty, or if its ends are not integers.
 *
 * @example
 * ```ts
 * import { ranged } from '@lockstep/patterns/structural/flyweight'
 *
 * const boxed = ranged(-128, 127, (value) => ({ value }))
 * if (boxed(127) !== boxed(127) || boxed(128) === boxed(128))
 *   throw new Error('127 is shared, and 128 is not')
 * ```
 */
export function ranged<T>(
  min: number,
  max: number,
  create: (value: number) => T,
): (value: number) => T {
  if (!Number.isInteger(min) || !Number.isInteger(max) || max < min)
    throw new RangeError(`${min} to ${max} is not a range of integers`)
  const cached = Array.from({ length: max - min + 1 }, (_, at) => create(min + at))
  return (value) =>
    Number.isInteger(value) && value >= min && value <= max
      ? (cached[value - min] as T)
      : create(value)
}

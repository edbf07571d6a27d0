/**
 * A mark on methods, with a value.
 *
 * ```ts
 * const cached = new Annotation<{ ttlMs: number }>('cached')
 * cached.on(Prices, 'of', { ttlMs: 1_000 })
 * ```
 */
export class Annotation<V> {
  readonly name: string
  readonly #byPrototype = new WeakMap<object, Map<PropertyKey, V>>()
  readonly #byMethod = new WeakMap<object, V>()

  constructor(name: string) {
    this.name = name
  }

  /** Marks a method of a class. A class below inherits the mark, and may have one of its own. */
  on<T extends object>(
    type: abstract new (...parameters: never[]) => T,
    method: keyof T,
    value: V,
  ): void {
    this.onPrototype(type.prototype as object, method, value)
  }

  /** Does the same for the prototype of a class, as a decorator of `experimentalDecorators` sees it. */
  onPrototype(prototype: object, method: PropertyKey, value: V): void {
    const values = this.#byPrototype.get(prototype) ?? new Map<PropertyKey, V>()
    this.#byPrototype.set(prototype, values.set(method, value))
  }

  /** Marks the function of a method, as a standard decorator sees it. */
  onFunction(method: object, value: V): void {
    this.#byMethod.set(method, value)
  }

  /** Returns the value of the nearest mark on a method of an object. */
  of(target: object, method: PropertyKey): V | undefined {
    for (let at: object | null = target; at !== null; at = prototypeOf(at)) {
      const values = this.#byPrototype.get(at)
      if (values?.has(method) === true) return values.get(method)
      const own: unknown = Object.getOwnPropertyDescriptor(at, method)?.value
      if (typeof own === 'function' && this.#byMethod.has(own)) return this.#byMethod.get(own)
    }
    return undefined
  }
}

function prototypeOf(target: object): object | null {
  return Object.getPrototypeOf(target) as object | null
}

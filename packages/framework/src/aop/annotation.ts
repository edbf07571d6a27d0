/**
 * A method annotation with a value.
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

  /** Annotates a method of a class. Subclasses inherit the annotation, and may override it. */
  on<T extends object>(
    type: abstract new (...parameters: never[]) => T,
    method: keyof T,
    value: V,
  ): void {
    this.onPrototype(type.prototype as object, method, value)
  }

  /** Annotates a method by its prototype, as a decorator under `experimentalDecorators` sees it. */
  onPrototype(prototype: object, method: PropertyKey, value: V): void {
    const values = this.#byPrototype.get(prototype) ?? new Map<PropertyKey, V>()
    this.#byPrototype.set(prototype, values.set(method, value))
  }

  /** Annotates a method by its function, as a standard decorator sees it. */
  onFunction(method: object, value: V): void {
    this.#byMethod.set(method, value)
  }

  /** Returns the value of a method's nearest annotation in the prototype chain. */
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

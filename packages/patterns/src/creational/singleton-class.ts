/**
 * Singleton, as a class: the class has one instance and resists attempts to make a second.
 *
 * ```text
 * singleton(name, Class) ──▶ new Class()      once, and the instance is frozen
 * new Class() anywhere else ──▶ SingletonError
 * ```
 *
 * The class extends `Singleton`, and only `singleton(name, Class)` can run its constructor. These attacks are
 * known from Java:
 *
 * | attack | defence |
 * |---|---|
 * | `new`, `Reflect.construct`, a subclass, `instance.constructor` | the constructor compares `new.target` with the class under construction |
 * | a forged `Object.create(Class.prototype)` | `is` compares identity, and a forgery is another object |
 * | spread, `structuredClone` | the copy is another object too |
 * | serialisation | `toJSON` writes a marker, and `reviveSingleton` turns the marker back into the instance |
 * | changing the instance | the instance is frozen, and its changing state lives in `#private` fields |
 * | a second copy of the module | the realm keeps the instance by name (`registered`) |
 *
 * When not to use it: as protection against hostile code. Code that runs earlier can replace `Reflect` or the
 * class itself.
 *
 * Lockstep does without: it passes shared objects as parameters, so that each test has its own.
 */
import { registered } from './singleton.ts'

/** The error codes of singleton classes. */
export type SingletonFault = 'constructed' | 'unknown-name'

/**
 * Code constructed a `Singleton` directly, or serialized data names an undeclared singleton.
 *
 * @example
 * ```ts
 * import { Singleton, SingletonError, singleton } from '@lockstep/patterns/creational/singleton-class'
 *
 * class Ledger extends Singleton {}
 * singleton('example/guarded-ledger', Ledger)()
 * try {
 *   throw new Error(`a second ledger: ${new Ledger()}`)
 * } catch (error) {
 *   if (!(error instanceof SingletonError)) throw error
 * }
 * ```
 */
export class SingletonError extends Error {
  override readonly name = 'SingletonError'
  readonly code: SingletonFault

  constructor(code: SingletonFault, subject: string) {
    super(
      code === 'constructed'
        ? `${subject} has one instance; call the function that singleton() returned`
        : `no singleton is known as '${subject}'; declare it with singleton() before reviving`,
    )
    this.code = code
  }
}

let underConstruction: unknown

/**
 * The base of singleton classes. Only `singleton` can run their constructors.
 *
 * @example
 * ```ts
 * import { Singleton, singleton } from '@lockstep/patterns/creational/singleton-class'
 *
 * class Counter extends Singleton {
 *   #count = 0
 *   next(): number {
 *     return ++this.#count
 *   }
 * }
 * const counter = singleton('example/counter', Counter)
 * if (counter().next() + counter().next() !== 3) throw new Error('both calls use one counter')
 * ```
 */
// oxlint-disable-next-line typescript/no-extraneous-class -- the constructor is the guard
export abstract class Singleton {
  constructor() {
    const allowed = underConstruction
    underConstruction = undefined
    if (allowed !== new.target) throw new SingletonError('constructed', new.target.name)
  }
}

/** Returns the one instance, and distinguishes it from copies. */
export interface SingletonAccess<T extends Singleton> {
  (): T
  /** Whether a value is the instance itself, and not a copy or a forgery. */
  is(value: unknown): value is T
}

const markerKey = '$sole'
const accessorsByName = new Map<string, () => Singleton>()

/**
 * Declares the one instance of a class, under a name that is unique in the realm.
 *
 * The first use makes and freezes the instance. In JSON the instance becomes a marker with its name.
 *
 * @example
 * ```ts
 * import { Singleton, singleton } from '@lockstep/patterns/creational/singleton-class'
 *
 * class Printer extends Singleton {}
 * const printer = singleton('example/printer', Printer)
 * if (!printer.is(printer()) || printer.is({ ...printer() }))
 *   throw new Error('a copy is not the instance')
 * ```
 */
export function singleton<T extends Singleton>(
  name: string,
  Class: new () => T,
): SingletonAccess<T> {
  const instance = registered(`sole:${name}`, () => {
    underConstruction = Class
    try {
      const made = new Class()
      const toJSON = { value: () => ({ [markerKey]: name }) }
      return Object.freeze(Object.defineProperties(made, { toJSON }))
    } finally {
      underConstruction = undefined
    }
  })
  accessorsByName.set(name, instance)
  const access = Object.assign(() => instance(), {
    is: (value: unknown): value is T => value === instance(),
  })
  return Object.freeze(access)
}

/**
 * A reviver for `JSON.parse` that turns markers back into their instances.
 *
 * Throws `SingletonError` 'unknown-name' if no singleton was declared under a marker's name.
 *
 * @example
 * ```ts
 * import { Singleton, reviveSingleton, singleton } from '@lockstep/patterns/creational/singleton-class'
 *
 * class Zone extends Singleton {}
 * const zone = singleton('example/zone', Zone)
 * const back = JSON.parse(JSON.stringify({ zone: zone() }), reviveSingleton) as { zone: Zone }
 * if (back.zone !== zone()) throw new Error('the text leads back to the instance')
 * ```
 */
export function reviveSingleton(_key: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Object.keys(value).length !== 1) return value
  const name: unknown = (value as Record<string, unknown>)[markerKey]
  if (typeof name !== 'string') return value
  const instance = accessorsByName.get(name)
  if (instance === undefined) throw new SingletonError('unknown-name', name)
  return instance()
}

/** @alias @deprecated Use `Singleton`. */
export const Sole: typeof Singleton = Singleton
/** @deprecated Use `Singleton`. */
export type Sole = Singleton

/** @alias @deprecated Use `SingletonError`. */
export const SoleError: typeof SingletonError = SingletonError
/** @deprecated Use `SingletonError`. */
export type SoleError = SingletonError

/** @alias @deprecated Use `singleton`. */
export const sole: typeof singleton = singleton

/** @alias @deprecated Use `reviveSingleton`. */
export const reviveSole: typeof reviveSingleton = reviveSingleton

/** @deprecated Use `SingletonAccess`. */
export type SoleAccess<T extends Singleton> = SingletonAccess<T>

/** @deprecated Use `SingletonFault`. */
export type SoleFault = SingletonFault

/**
 * Prototype: new objects are copies of an existing object, and no constructor runs.
 *
 * ```text
 * original ──▶ a, b ──▶ shared          deepClone          shallowClone
 *                                   a', b' ──▶ shared'    a, b as they are
 * ```
 *
 * `shallowClone` copies the object and shares everything that it refers to. `deepClone` copies everything
 * that can change. It keeps aliases and cycles: two references to one object become two references to one
 * copy. Both keep the class of an object, and both turn its own getters and setters into data, as
 * `structuredClone` does.
 *
 * Unlike `structuredClone`, both keep classes, and they share functions instead of refusing them. Private
 * `#fields` cannot be copied from outside. A class with private fields writes a method `[cloneOf]`.
 *
 * A built-in object is recognized even if it comes from another realm, such as a frame or a `vm` context.
 * Opaque platform objects, such as a `URL`, are shared. So are their polyfills with private state, such as
 * undici's `Headers`.
 *
 * When not to use it: share values that nobody changes. The call stack limits the nesting to some thousand
 * levels. Named properties of an array are not copied. Time and memory are linear.
 *
 * Lockstep does without: messages and states are immutable, so runtimes pass them on uncopied. In tests they
 * are frozen (`packages/sim/src/freeze.ts`).
 */

/** Copies a value as part of the current deep copy, and keeps aliases. */
export type Cloner = <T>(value: T) => T

/**
 * The name of the method by which a class with private state copies its instances.
 *
 * The method gets the cloner for the parts of the instance. In a shallow copy, this cloner returns
 * its argument.
 *
 * @example
 * ```ts
 * import { type Cloner, cloneOf, deepClone } from '@lockstep/patterns/creational/prototype'
 *
 * class Stack {
 *   #items: object[]
 *   constructor(items: object[]) {
 *     this.#items = items
 *   }
 *   get top(): object | undefined {
 *     return this.#items.at(-1)
 *   }
 *   [cloneOf](clone: Cloner): Stack {
 *     return new Stack(clone(this.#items))
 *   }
 * }
 * const stack = new Stack([{ n: 1 }])
 * if (deepClone(stack).top === stack.top) throw new Error('a deep copy shares no items')
 * ```
 */
export const cloneOf: unique symbol = Symbol.for('@lockstep/patterns/cloneOf')

/**
 * Copies an object and shares everything that the object refers to.
 *
 * @example
 * ```ts
 * import { shallowClone } from '@lockstep/patterns/creational/prototype'
 *
 * const original = { tags: ['a'] }
 * const copy = shallowClone(original)
 * if (copy === original || copy.tags !== original.tags)
 *   throw new Error('a shallow copy shares its parts')
 * ```
 */
export function shallowClone<T>(value: T): T {
  return copyOf(value, identity, noop)
}

const identity: Cloner = (value) => value
const noop = (): void => {}

/**
 * Copies a value with all its changeable parts, and keeps aliases and cycles.
 *
 * Functions, symbols, weak collections and promises have no contents to copy. They are shared.
 *
 * @example
 * ```ts
 * import { deepClone } from '@lockstep/patterns/creational/prototype'
 *
 * class Node {
 *   next: Node | undefined
 * }
 * const ring = new Node()
 * ring.next = ring
 * const copy = deepClone(ring)
 * if (copy === ring || copy.next !== copy || !(copy instanceof Node))
 *   throw new Error('the copy is a ring too')
 * ```
 */
export function deepClone<T>(value: T): T {
  const copies = new Map<unknown, unknown>()
  const clone: Cloner = <V>(part: V): V => {
    if (typeof part !== 'object' || part === null) return part
    const known = copies.get(part)
    if (known !== undefined) return known as V
    // The copy is registered before its parts are copied, so that a cycle finds it.
    if (isPlainArray(part)) {
      const list: unknown[] = part.slice()
      copies.set(part, list)
      return cloneItems(list, clone) as V
    }
    if (Object.getPrototypeOf(part) === Object.prototype) {
      const plain = { ...part }
      copies.set(part, plain)
      return cloneValues(plain, clone) as V
    }
    const copy = copyOf(part, clone, (made) => copies.set(part, made))
    copies.set(part, copy)
    return copy
  }
  return clone(value)
}

/** `slice` calls the array's constructor, so only plain arrays may use it. */
function isPlainArray(source: unknown): source is unknown[] {
  return (
    Array.isArray(source) &&
    source.constructor === Array &&
    Object.getPrototypeOf(source) === Array.prototype
  )
}

// The engine copies a whole array or plain object several times faster than this code copies its
// parts. Only the objects within such a copy still need clones.

function cloneItems(list: unknown[], clone: Cloner): unknown[] {
  for (let at = 0; at < list.length; at++) {
    const item = list[at]
    if (typeof item === 'object' && item !== null) list[at] = clone(item)
  }
  return list
}

function cloneValues(copy: object, clone: Cloner): object {
  const plain = copy as Record<PropertyKey, unknown>
  for (const key in plain) {
    const item = plain[key]
    if (typeof item !== 'object' || item === null) continue
    // Inherited enumerable properties do not belong to this object.
    if (Object.hasOwn(plain, key)) plain[key] = clone(item)
  }
  for (const key of Object.getOwnPropertySymbols(plain)) plain[key] = clone(plain[key])
  return plain
}

function copyOf<T>(value: T, clone: Cloner, register: (copy: object) => void): T {
  if (typeof value !== 'object' || value === null) return value
  const source: object = value
  if (Array.isArray(source)) return copyArray(source, clone, register) as T
  const prototype: unknown = Object.getPrototypeOf(source)
  if (prototype !== Object.prototype && prototype !== null) {
    const own: unknown = (source as { [cloneOf]?: unknown })[cloneOf]
    if (typeof own === 'function') return own.call(source, clone) as T
    const copy = copyBuiltIn(source, clone, register)
    if (copy === source) return value
    if (copy !== undefined) {
      if (Object.getPrototypeOf(copy) !== prototype)
        Object.setPrototypeOf(copy, prototype as object)
      register(copy)
      return (ArrayBuffer.isView(copy) ? copy : copyAll(source, copy, clone)) as T
    }
  }
  if (prototype === Object.prototype) {
    const copy = {}
    register(copy)
    return copyPlain(source, copy, clone) as T
  }
  const copy = Object.create(prototype as object | null) as object
  register(copy)
  return copyAll(source, copy, clone) as T
}

/** The fast path for plain objects: enumerable names and symbols. */
function copyPlain(source: object, copy: Record<PropertyKey, unknown>, clone: Cloner): object {
  const values = source as Record<PropertyKey, unknown>
  for (const key of Object.keys(source)) {
    if (key === '__proto__') define(copy, key, clone(values[key]), true)
    else copy[key] = clone(values[key])
  }
  for (const key of Object.getOwnPropertySymbols(source)) copy[key] = clone(values[key])
  return copy
}

/** Copies all own properties, also those that are not enumerable. */
function copyAll(source: object, copy: object, clone: Cloner): object {
  for (const key of Reflect.ownKeys(source)) {
    const fixed = Object.getOwnPropertyDescriptor(copy, key)?.configurable === false
    const enumerable = Object.prototype.propertyIsEnumerable.call(source, key)
    const item = clone((source as Record<PropertyKey, unknown>)[key])
    if (!fixed) define(copy, key, item, enumerable)
    // The `lastIndex` of a regular expression cannot be redefined, but it can be written.
    else if (kindOf(source) === 'RegExp') (copy as Record<PropertyKey, unknown>)[key] = item
  }
  return copy
}

function define(copy: object, key: PropertyKey, value: unknown, enumerable: boolean): void {
  Object.defineProperty(copy, key, { value, enumerable, writable: true, configurable: true })
}

function copyArray(source: unknown[], clone: Cloner, register: (copy: object) => void): unknown[] {
  const copy: unknown[] = []
  copy.length = source.length
  if (Object.getPrototypeOf(source) !== Array.prototype)
    Object.setPrototypeOf(copy, Object.getPrototypeOf(source) as object)
  register(copy)
  // Holes in an array stay holes, because only existing elements are written.
  for (let at = 0; at < source.length; at++) if (at in source) copy[at] = clone(source[at])
  return copy
}

/** The classes of objects that have no content to copy, by name. */
const sharedKinds: ReadonlySet<string> = new Set([
  'WeakMap',
  'WeakSet',
  'WeakRef',
  'Promise',
  'SharedArrayBuffer',
])
const boxedKinds: ReadonlySet<string> = new Set(['Number', 'String', 'Boolean', 'Symbol', 'BigInt'])
/** An error keeps its message and its stack in own properties, so it is copied like other objects. */
const plainKinds: ReadonlySet<string> = new Set(['Object', 'Error', 'Arguments'])
const classes = globalThis as unknown as Readonly<Record<string, unknown>>

/** The name of the built-in class of an object, such as `Map`. Subclasses have the same one. */
function kindOf(source: object): string {
  for (const Kind of [Map, Set, Date, RegExp, Promise]) if (source instanceof Kind) return Kind.name
  if (!(Symbol.toStringTag in source)) {
    return Object.prototype.toString.call(source).slice('[object '.length, -1)
  }
  // Any class can choose its tag, so only that of a built-in prototype counts.
  for (let at: unknown = source; at !== null; at = Object.getPrototypeOf(at)) {
    if (!Object.hasOwn(at as object, Symbol.toStringTag)) continue
    const tag: unknown = Reflect.get(at as object, Symbol.toStringTag, source)
    if (typeof tag === 'string' && isBuiltIn(at as object, tag)) return tag
  }
  return 'Object'
}

/** The prototype of a global class, or one with native functions, as those of another realm have. */
function isBuiltIn(prototype: object, tag: string): boolean {
  if (Reflect.get(Object(classes[tag]), 'prototype') === prototype) return true
  return ['constructor', 'next'].some((name) => {
    const own: unknown = Object.getOwnPropertyDescriptor(prototype, name)?.value
    return (
      typeof own === 'function' &&
      own.name === (name === 'next' ? name : tag.split('.').at(-1)) &&
      /\{\s*\[native code\]\s*\}$/.test(String(own))
    )
  })
}

/** Whether a class belongs to the platform, whose internal state may be impossible to copy. */
function isPlatformClass(kind: string): boolean {
  const [root = ''] = kind.split('.')
  return typeof classes[root] === 'function' || /^Intl\b|(?:Iterator|Generator)$/.test(kind)
}

/** Private fields, and the `WeakMap` in which a compiler or an older library keeps them. */
const privateState = /\.#|(?:\.set|[pP]rivate\w*)\(this\b/

/** Whether a library's class has the tag of a platform class, and hides its content as that one does. */
function isPolyfill(source: object): boolean {
  const tag: unknown = Reflect.get(source, Symbol.toStringTag)
  if (typeof tag !== 'string' || plainKinds.has(tag) || !isPlatformClass(tag)) return false
  for (let at: unknown = source; at !== null; at = Object.getPrototypeOf(at)) {
    const own: unknown = Object.getOwnPropertyDescriptor(at, 'constructor')?.value
    if (typeof own === 'function' && privateState.test(String(own))) return true
  }
  return Reflect.ownKeys(source).length === 0
}

/**
 * Copies an object with internal slots. Returns the source itself if it must be shared, and
 * undefined for other objects.
 */
function copyBuiltIn(
  source: object,
  clone: Cloner,
  register: (copy: object) => void,
): object | undefined {
  if (ArrayBuffer.isView(source)) return copyView(source, clone)
  const kind = kindOf(source)
  if (plainKinds.has(kind)) return isPolyfill(source) ? source : undefined
  if (kind === 'Date') return new Date((source as Date).getTime())
  if (kind === 'RegExp') return new RegExp((source as RegExp).source, (source as RegExp).flags)
  if (kind === 'ArrayBuffer') return (source as ArrayBuffer).slice(0)
  if (kind === 'Map') {
    const copy = new Map<unknown, unknown>()
    register(copy)
    for (const [key, item] of source as Map<unknown, unknown>) copy.set(clone(key), clone(item))
    return copy
  }
  if (kind === 'Set') {
    const copy = new Set<unknown>()
    register(copy)
    for (const item of source as Set<unknown>) copy.add(clone(item))
    return copy
  }
  if (boxedKinds.has(kind)) return Object(source.valueOf()) as object
  return sharedKinds.has(kind) || isPlatformClass(kind) ? source : undefined
}

/** The constructor of one kind of view. */
type ViewConstructor = (new (
  buffer: ArrayBufferLike,
  offset: number,
  length: number,
) => ArrayBufferView) & {
  readonly BYTES_PER_ELEMENT: number
}

const typedArray = Object.getPrototypeOf(Uint8Array.prototype) as object

/** Copies a view. Views of the same buffer stay views of the same buffer. */
function copyView(source: ArrayBufferView, clone: Cloner): ArrayBufferView {
  // A shallow copy shares objects but not bytes, so its elements are its own.
  const buffer = clone === identity ? source.buffer.slice(0) : clone(source.buffer)
  // A view reports its kind even if its class is a subclass or one of another realm.
  const kind: unknown = Reflect.get(typedArray, Symbol.toStringTag, source)
  if (typeof kind !== 'string') return new DataView(buffer, source.byteOffset, source.byteLength)
  const View = classes[kind] as ViewConstructor
  const length = source.byteLength / View.BYTES_PER_ELEMENT
  return new View(buffer, source.byteOffset, length)
}

/**
 * Prototypes by name: `make` returns a deep copy of one, with some properties changed.
 *
 * The registry keeps copies of the given objects, so later changes of the originals have no effect.
 *
 * @example
 * ```ts
 * import { Prototypes } from '@lockstep/patterns/creational/prototype'
 *
 * const machines = new Prototypes({ small: { cores: 2, disks: ['ssd'] } })
 * const mine = machines.make('small', { cores: 4 })
 * mine.disks.push('tape')
 * if (mine.cores !== 4 || machines.make('small').disks.length !== 1)
 *   throw new Error('each copy has its own disks')
 * ```
 */
export class Prototypes<M extends Readonly<Record<string, object>>> {
  readonly #originals: M

  constructor(originals: M) {
    this.#originals = deepClone(originals)
  }

  /**
   * Returns a new copy of the prototype with this name.
   *
   * The changes may come from outside: a property `__proto__` of parsed JSON becomes an ordinary
   * property.
   *
   * @throws {TypeError} if there is no prototype with this name.
   */
  make<K extends keyof M>(name: K, changes: Partial<M[K]> = {}): M[K] {
    if (!Object.hasOwn(this.#originals, name))
      throw new TypeError(`there is no prototype named '${String(name)}'`)
    const copy = deepClone(this.#originals[name]) as M[K] & object
    const own: Readonly<Record<PropertyKey, unknown>> = { ...changes }
    for (const key of Reflect.ownKeys(own)) {
      // An assignment would change the prototype of the copy.
      if (key === '__proto__') define(copy, key, own[key], true)
      else (copy as Record<PropertyKey, unknown>)[key] = own[key]
    }
    return copy
  }
}

/**
 * Fingerprints of the objects of a node: 128 bits over every field, private ones too, over the variables of
 * closures, and over object identity. Data that was sent or stored counts by its value.
 *
 * Two different states with one fingerprint would make a search skip states, and that looks like a pass. So
 * whatever cannot be seen, such as a weak map or a suspended `async` function, gives no fingerprint at all.
 * The search then identifies that state by the inputs that led to it.
 *
 * The inspector shows the values of a closure's variables, but not which closures share a variable. Two
 * states that differ in nothing else get one fingerprint.
 */
import { brokenParts } from '../kit/broken-context.ts'
import { isDense, type PlainData } from './plain-data.ts'
import type { Introspection } from './platform.ts'
import { capturesThis, classSourcesOf, sourceOf, usesOnlyThis } from './source-texts.ts'

/** Cached metadata of one prototype. */
interface PrototypeInfo {
  readonly privateKeys: readonly symbol[]
  /** The source code of its class and base classes; `undefined` if its instances cannot be inspected. */
  readonly sources: readonly string[] | undefined
  /** Whether a function is written in these sources, by its own source. */
  readonly declared: Map<string, boolean>
}

/** A node. Its process may refer to it as its context. */
interface Subject {
  readonly state: unknown
}

const tags = {
  integer: 1,
  atom: 2,
  seen: 3,
  frozen: 4,
  array: 5,
  map: 6,
  set: 7,
  fields: 8,
  constant: 9,
  arrow: 10,
  numbers: 11,
  broken: 12,
  accessor: 13,
  closure: 14,
  flag: 15,
}

/** Each closure takes a tenth of a millisecond to read. */
const closuresMax = 200

const plain: PrototypeInfo = { privateKeys: [], sources: [], declared: new Map() }

export class Fingerprints {
  /** What could not be seen in the last state; `undefined` if it has a fingerprint. */
  hidden: string | undefined
  readonly #introspection: Introspection
  readonly #data: PlainData
  readonly #atoms = new Map<unknown, number>()
  readonly #prototypes = new WeakMap<object, PrototypeInfo>()
  /** Objects that incarnations share, such as settings and rules. No volatile state can be in them. */
  readonly #constants = new Map<object, number>()
  readonly #sources = new Map<string, { usesOnlyThis: boolean; capturesThis: boolean }>()
  #seen = new Map<object, number>()
  /** The prototypes of all objects visited so far. */
  #visitedPrototypes: PrototypeInfo[] = []
  /**
   * An arrow function's `this` cannot be inspected. So the state must have exactly one instance of the class
   * that declares each of these arrows.
   */
  #arrows: string[] = []
  #closures = 0
  readonly #lanes = new Int32Array(4)

  constructor(introspection: Introspection, data: PlainData) {
    this.#introspection = introspection
    this.#data = data
  }

  /** Records the objects that two incarnations share as constants. Returns whether any were new. */
  learnConstants(one: Subject, other: Subject): boolean {
    const known = this.#constants.size
    this.of(one)
    const first = this.#seen
    this.of(other)
    for (const object of this.#seen.keys()) {
      if (first.has(object)) this.#constants.set(object, this.#constants.size)
    }
    return this.#constants.size > known
  }

  /** The fingerprint of a node, or `undefined` if a part of its state is hidden. */
  of(node: Subject): string | undefined {
    const lanes = this.#lanes
    lanes.set([0x243f6a88, 0x85a308d3, 0x13198a2e, 0x03707344])
    this.hidden = undefined
    this.#closures = 0
    this.#seen = new Map([[node, 0]])
    this.#visitedPrototypes = []
    this.#arrows = []
    this.#value(node.state)
    for (const source of this.#arrows) {
      if (this.#visitedPrototypes.filter((info) => declares(info, source)).length !== 1)
        this.#hide(source)
    }
    if (this.hidden !== undefined) return undefined
    return String.fromCharCode(...new Uint16Array(lanes.buffer))
  }

  /** Mixes a word into all four lanes. Each has its own multiplier, and takes bits from its neighbour. */
  #add(tag: number, word: number): void {
    const lanes = this.#lanes
    const a = Math.imul((lanes[0] as number) ^ word, 0x9e3779b1) + tag
    const b = Math.imul((lanes[1] as number) + word + (a >>> 15), 0x85ebca6b) ^ tag
    const c = Math.imul((lanes[2] as number) ^ word ^ (b >>> 13), 0xc2b2ae35) + tag
    const d = Math.imul((lanes[3] as number) + word + (c >>> 16), 0x27d4eb2f) ^ tag
    lanes[0] = (a ^ (a >>> 16)) + d
    lanes[1] = b ^ (b >>> 15)
    lanes[2] = c ^ (c >>> 14)
    lanes[3] = d ^ (d >>> 17)
  }

  #atom(tag: number, value: unknown): void {
    let number = this.#atoms.get(value)
    if (number === undefined) {
      number = this.#atoms.size
      this.#atoms.set(value, number)
    }
    this.#add(tag, number)
  }

  #value(value: unknown): void {
    if (Object.is(value, -0)) this.#add(tags.flag, 3)
    else if (typeof value === 'number' && value === (value | 0)) this.#add(tags.integer, value)
    else if (typeof value === 'object' && value !== null) this.#object(value)
    else if (typeof value === 'function') this.#object(value)
    else if (typeof value === 'boolean') this.#add(tags.flag, value ? 1 : 0)
    else if (value === undefined) this.#add(tags.flag, 2)
    else this.#atom(tags.atom, value)
  }

  #object(object: object): void {
    const visitIndex = this.#seen.get(object)
    if (visitIndex !== undefined) return this.#add(tags.seen, visitIndex)
    const frozen = this.#data.frozenNumberOf(object)
    if (frozen !== undefined) return this.#add(tags.frozen, frozen)
    const constant = this.#constants.get(object)
    if (constant !== undefined) return this.#add(tags.constant, constant)
    this.#seen.set(object, this.#seen.size)
    if (this.#introspection.isProxy(object)) return this.#proxy(object)
    if (typeof object === 'function') return this.#function(object)
    const prototype = Object.getPrototypeOf(object) as object | null
    if (prototype === Object.prototype || prototype === null) this.#fields(object, plain)
    else if (prototype === Array.prototype) this.#array(object as readonly unknown[])
    else if (prototype === Map.prototype) this.#entries(object as ReadonlyMap<unknown, unknown>)
    else if (prototype === Set.prototype) this.#set(object as ReadonlySet<unknown>)
    else if (ArrayBuffer.isView(object)) this.#bytes(object)
    else this.#instance(object, prototype)
  }

  /** An array with holes or named properties counts by its keys. */
  #array(array: readonly unknown[]): void {
    if (isDense(array)) this.#items(tags.array, array)
    else this.#fields(array, plain)
  }

  #set(set: ReadonlySet<unknown>): void {
    this.#items(tags.set, [...set])
    this.#fields(set, plain)
  }

  #proxy(proxy: object): void {
    const parts = brokenParts.get(proxy)
    if (parts === undefined) this.hidden ??= 'a proxy'
    else this.#items(tags.broken, parts)
  }

  #items(tag: number, items: readonly unknown[]): void {
    this.#add(tag, items.length)
    for (const item of items) this.#value(item)
  }

  #entries(map: ReadonlyMap<unknown, unknown>): void {
    this.#add(tags.map, map.size)
    for (const [key, value] of map) {
      this.#value(key)
      this.#value(value)
    }
    this.#fields(map, plain)
  }

  #bytes(view: ArrayBufferView): void {
    const { buffer, byteOffset, byteLength, constructor } = view
    const { length = 0 } = view as { readonly length?: number }
    if (Reflect.ownKeys(view).length > length) this.hidden ??= 'a property of a typed array'
    if (byteLength !== buffer.byteLength) this.hidden ??= 'a part of a buffer'
    this.#atom(tags.atom, constructor)
    this.#add(tags.numbers, byteLength)
    for (const byte of new Uint8Array(buffer, byteOffset, byteLength)) this.#add(tags.integer, byte)
  }

  #instance(object: object, prototype: object): void {
    let info = this.#prototypes.get(prototype)
    if (info === undefined) {
      const sources = classSourcesOf(prototype)
      info = {
        sources,
        declared: new Map(),
        privateKeys: sources ? this.#introspection.privateKeys(object) : [],
      }
      this.#prototypes.set(prototype, info)
    }
    // The methods of a class that an incarnation defines for itself may capture variables.
    const constant = this.#constants.get(prototype)
    if (constant === undefined) this.#seen.set(prototype, this.#seen.size)
    else this.#add(tags.constant, constant)
    if (info.sources === undefined || constant === undefined) {
      this.hidden ??= `an object of the class ${prototype.constructor.name || '(anonymous)'}`
      if (info.sources === undefined) return
    }
    this.#visitedPrototypes.push(info)
    this.#fields(object, info)
  }

  #fields(object: object, { privateKeys }: PrototypeInfo): void {
    const keys = Reflect.ownKeys(object)
    this.#add(tags.fields, keys.length)
    for (const key of keys) {
      const field = Object.getOwnPropertyDescriptor(object, key) as PropertyDescriptor
      this.#atom(tags.atom, key)
      if ('value' in field) this.#value(field.value)
      else this.#items(tags.accessor, Object.values(field))
    }
    for (const key of privateKeys) this.#value((object as Readonly<Record<symbol, unknown>>)[key])
  }

  #function(code: object): void {
    const source = sourceOf(code)
    let read = this.#sources.get(source)
    if (read === undefined) {
      read = { usesOnlyThis: usesOnlyThis(source), capturesThis: capturesThis(source) }
      this.#sources.set(source, read)
    }
    if (read.capturesThis) this.#arrows.push(source)
    // The static private fields of a class that an incarnation defines for itself cannot be read.
    if (/^class\b/.test(source)) return this.#hide(source)
    this.#fields(code, plain)
    if (read.usesOnlyThis) this.#atom(tags.arrow, source)
    else if (!this.#closure(code)) this.#hide(source)
  }

  #hide(source: string): void {
    this.hidden ??= `the function ${source.replaceAll(/\s+/g, ' ').slice(0, 60)}`
  }

  /** Adds the variables of a closure, and says whether they can be seen. */
  #closure(code: object): boolean {
    if (++this.#closures > closuresMax) return false
    const captured = this.#introspection.capturedBy(code)
    if (captured === undefined) return false
    this.#atom(tags.closure, captured.location)
    this.#items(tags.array, captured.values)
    return true
  }
}

function declares({ sources = [], declared }: PrototypeInfo, source: string): boolean {
  let isDeclared = declared.get(source)
  if (isDeclared === undefined) {
    isDeclared = sources.some((one) => one.includes(source))
    declared.set(source, isDeclared)
  }
  return isDeclared
}

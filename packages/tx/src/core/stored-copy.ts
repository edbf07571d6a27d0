/**
 * Copies of arguments and results that survive a restart.
 *
 * A copy is JSON, with the types that JSON lacks noted beside it. So a replica of an earlier release, which reads only the
 * JSON, can still end a branch or a saga during a rolling upgrade. No value of the application can pass for a type.
 */
import { TxError } from './tx-error.ts'

/** A value as the database stores it. JSON's own values have no `type`. */
export interface StoredCopy {
  readonly value?: unknown
  readonly type?: Type
}

/** What JSON does not tell about a value. */
export interface Type {
  readonly is: keyof typeof revivers
  /** The types of those fields or items that have one. */
  readonly parts?: Readonly<Record<string, Type>>
  /** The methods that an instance has had. */
  readonly methods?: readonly string[]
}

/** A copy, and what it lacks. */
export interface Copying {
  readonly copy: StoredCopy
  /** The classes of its instances, of which it has only the fields and the getters' values. */
  readonly classes: ReadonlySet<string>
  /** Whether the value has functions or symbols, which are left out. */
  readonly hasFunctions: boolean
  /** Those of the classes whose copies can give another result without an error, as in a comparison. */
  readonly misleading: ReadonlySet<string>
}

interface CopyOptions {
  /** Whether an instance becomes a plain object with its own fields, so that none of its getters runs. */
  readonly isPlain?: boolean
  /** Whether the value consists of copies that were within the limits. */
  readonly isChecked?: boolean
}

interface Progress extends CopyOptions {
  readonly classes: Set<string>
  readonly misleading: Set<string>
  hasFunctions: boolean
  values: number
  /** The objects around the current value. */
  readonly path: object[]
  /** How many getters have led to it. */
  getters: number
}

const depthMax = 500
/** A getter may return a new instance of its own class, without end. */
const gettersMax = 2
/** A megabyte of JSON has no room for more. */
const valuesMax = 1 << 19

/** @throws {TxError} `invalid-option` for a cycle, or an object whose state is hidden. */
export function copyOf(value: unknown, options: CopyOptions = {}): Copying {
  const progress: Progress = {
    ...options,
    classes: new Set(),
    misleading: new Set(),
    hasFunctions: false,
    values: 0,
    path: [],
    getters: 0,
  }
  const copy = encode(value, progress)
  const { classes, hasFunctions, misleading } = progress
  return { copy, classes, hasFunctions, misleading }
}

function encode(value: unknown, progress: Progress): StoredCopy {
  const isLarge = ++progress.values > valuesMax || progress.path.length > depthMax
  if (isLarge && !progress.isChecked) throw refusal('too large')
  const typed = (is: Type['is'], json?: unknown): StoredCopy => ({ value: json, type: { is } })
  if (value === undefined) return typed('undefined')
  if (typeof value === 'bigint') return typed('bigint', String(value))
  if (typeof value === 'number' && !Number.isFinite(value)) return typed('number', String(value))
  if (Object.is(value, -0)) return typed('-0', 0)
  if (typeof value === 'function' || typeof value === 'symbol') {
    progress.hasFunctions = true
    return typed('undefined')
  }
  if (typeof value !== 'object' || value === null) return { value }
  if (value instanceof Date) return typed('date', value.toJSON())
  if (value instanceof Uint8Array)
    return 'toJSON' in value
      ? typed('buffer', { type: 'Buffer', data: [...value] })
      : typed('bytes', [...value])
  if (progress.path.includes(value)) throw refusal('a cycle')
  progress.path.push(value)
  try {
    return encodeObject(value, progress)
  } finally {
    progress.path.pop()
  }
}

function encodeObject(object: object, progress: Progress): StoredCopy {
  const part = (one: unknown): StoredCopy => encode(one, progress)
  if (Array.isArray(object)) return composed('json', Array.from(object, part))
  if (object instanceof Map) return composed('map', Array.from(object, part))
  if (object instanceof Set) return composed('set', Array.from(object, part))
  const prototypes = prototypesOf(object)
  const name = prototypes[0]?.constructor.name ?? 'Object'
  if ('toJSON' in object && typeof object.toJSON === 'function') {
    progress.classes.add(name)
    progress.misleading.add(name)
    return part(object.toJSON())
  }
  const inherited = prototypes
    .flatMap((one) => Object.entries(Object.getOwnPropertyDescriptors(one)))
    .filter(([key]) => key !== 'constructor' && !Object.hasOwn(object, key))
  if (inherited.some(([key, one]) => 'get' in one || key === 'valueOf' || key === 'toString'))
    progress.misleading.add(name)
  const members = progress.isPlain ? [] : inherited
  const methods = members.filter(([, one]) => typeof one.value === 'function').map(([key]) => key)
  const getters = members.map(([key]) => key).filter((key) => !methods.includes(key))
  const fields = Object.entries(object).map(([key, one]) => [key, part(one)] as const)
  if (prototypes.length > 0) {
    const isHidden = fields.length === 0 && (methods.length > 0 || getters.length === 0)
    if (isHidden || ArrayBuffer.isView(object)) throw refusal(`an instance of ${name}`)
    progress.classes.add(name)
  }
  for (const key of getters) {
    try {
      if (++progress.getters > gettersMax) methods.push(key)
      else fields.push([key, part(Reflect.get(object, key))])
    } catch {
      methods.push(key)
    } finally {
      progress.getters--
    }
  }
  return composed('json', Object.fromEntries(fields), methods)
}

/** All but `Object.prototype`, which may be that of another realm. */
function prototypesOf(object: object): readonly object[] {
  const prototype = Reflect.getPrototypeOf(object)
  if (prototype === null || Reflect.getPrototypeOf(prototype) === null) return []
  return [prototype, ...prototypesOf(prototype)]
}

function composed(
  is: Type['is'],
  copies: StoredCopy[] | Record<string, StoredCopy>,
  methods: readonly string[] = [],
): StoredCopy {
  const entries = Object.entries(copies)
  const value = Array.isArray(copies)
    ? copies.map((one) => one.value)
    : Object.fromEntries(entries.map(([key, one]) => [key, one.value]))
  const parts = entries.flatMap(([key, { type }]) => (type ? [[key, type] as const] : []))
  if (is === 'json' && parts.length + methods.length === 0) return { value }
  const type = { is, parts: Object.fromEntries(parts), ...(methods.length > 0 && { methods }) }
  return { value, type }
}

function refusal(what: string): TxError {
  const text = `an argument or a result cannot be stored, because a part of it is ${what}. Use plain objects, arrays, maps, sets, dates, bytes and primitive values`
  return new TxError('invalid-option', text)
}

/** A method that a copy lacks fails when it is used, and is never skipped silently. */
const missing = (what: string) => (): never => {
  throw refusal(what)
}

const revivers: Readonly<
  Record<
    'json' | 'undefined' | 'bigint' | 'number' | '-0' | 'date' | 'bytes' | 'buffer' | 'map' | 'set',
    (json: never) => unknown
  >
> = {
  json: (json) => json,
  undefined: () => undefined,
  bigint: BigInt,
  number: Number,
  '-0': () => -0,
  date: (text: string | null) => new Date(text ?? Number.NaN),
  bytes: (bytes: number[]) => Uint8Array.from(bytes),
  buffer: ({ data }: { data: number[] }) =>
    (Reflect.get(globalThis, 'Buffer') as { from(bytes: number[]): Uint8Array }).from(data),
  map: (entries: [unknown, unknown][]) => new Map(entries),
  set: (items: unknown[]) => new Set(items),
}

/** A new value for each call. */
export function valueOf({ value, type = { is: 'json' } }: StoredCopy): unknown {
  const revive = revivers[type.is] as (json: unknown) => unknown
  if (typeof value !== 'object' || value === null) return revive(value)
  const { parts = {}, methods = [] } = type
  const part = (key: string): unknown =>
    valueOf({
      value: Reflect.get(value, key),
      ...(Object.hasOwn(parts, key) && { type: parts[key] as Type }),
    })
  if (Array.isArray(value)) return revive(value.map((_, at) => part(String(at))))
  const fields = Object.fromEntries(
    Object.keys({ ...value, ...parts }).map((key) => [key, part(key)]),
  )
  if (methods.length === 0) return revive(fields)
  const lost = methods.map((key) => [key, { get: missing(`the method ${key}`) }])
  return Object.setPrototypeOf(fields, Object.defineProperties({}, Object.fromEntries(lost)))
}

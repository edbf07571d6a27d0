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
  /** In place of many `parts`: their distinct types, with `null` for JSON's own values. */
  readonly shared?: readonly (Type | null)[]
  /** For each item, or each field in the order of the keys, its index in `shared`. Without it, all have the first. */
  readonly indexes?: readonly number[]
  /** What the value is revived from, if a `toJSON` of the application has made its JSON. */
  readonly exact?: unknown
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
  /**
   * Whether the JSON is that of `JSON.stringify`, wherever that loses no data. An instance then becomes a plain object
   * with its own fields, and none of its getters runs. Objects below `depthMax` are neither copied nor checked.
   */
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
/** Sub-sagas put further levels around their results. */
const checkedDepthMax = depthMax + 100
/** A plain copy with more typed parts stores each distinct type once. */
const partsMax = 8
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
  const copy = encode(value, '', progress)
  const { classes, hasFunctions, misleading } = progress
  return { copy, classes, hasFunctions, misleading }
}

function encode(value: unknown, key: string, progress: Progress): StoredCopy {
  const { isPlain, isChecked, path } = progress
  const isDeep = path.length > (isChecked ? checkedDepthMax : depthMax)
  if (isDeep && isPlain) return { value }
  if (isDeep || (++progress.values > valuesMax && !isChecked)) throw refusal('too large')
  const toJson = toJsonOf(value)
  if (toJson === undefined || !(isPlain || value instanceof Date))
    return encodeData(value, progress)
  const json: unknown = toJson.call(value, key)
  const keepsType =
    value instanceof Date || typeof value === 'bigint' || toJson === toJsonOf(buffers()?.prototype)
  if (!keepsType) {
    progress.misleading.add(classOf(Object(value)))
    return encodeData(json, progress)
  }
  const own = toJsonOf(json) === undefined ? json : encodeData(json, progress).value
  if (value instanceof Date) return { value: own, type: dateType(value.getTime(), own) }
  const { value: exact, type } = encodeData(value, progress)
  const isStandard = JSON.stringify(own) === JSON.stringify(exact)
  return { value: own, type: { ...(type as Type), ...(!isStandard && { exact }) } }
}

/** Only the standard format means the same instant in every time zone. */
function dateType(time: number, json: unknown): Type {
  if (Number.isNaN(time)) return json === null ? { is: 'date' } : { is: 'date', exact: null }
  const isStandard =
    typeof json === 'string' && /T[\d:]{8}\.\d{3}Z$/.test(json) && Date.parse(json) === time
  return isStandard ? { is: 'date' } : { is: 'date', exact: time }
}

/** Encodes a value whose `toJSON` has been dealt with. */
function encodeData(given: unknown, progress: Progress): StoredCopy {
  const value = progress.isPlain ? unboxed(given) : given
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
  if (value instanceof Date) {
    const json = Date.prototype.toJSON.call(value)
    return { value: json, type: dateType(value.getTime(), json) }
  }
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

function toJsonOf(value: unknown): ((key: string) => unknown) | undefined {
  if (Object(value) !== value && typeof value !== 'bigint') return undefined
  const toJson: unknown = Reflect.get(Object(value), 'toJSON')
  return typeof toJson === 'function' ? (toJson as (key: string) => unknown) : undefined
}

/** The tag also tells the boxes of another realm. */
function unboxed(value: unknown): unknown {
  if (typeof value !== 'object') return value
  const isBox = / (?:String|Number|Boolean|BigInt)]/.test(Object.prototype.toString.call(value))
  return isBox ? value?.valueOf() : value
}

function encodeObject(object: object, progress: Progress): StoredCopy {
  const { isPlain } = progress
  const part = (one: unknown, key: string | number = ''): StoredCopy =>
    encode(one, String(key), progress)
  if (Array.isArray(object)) return composed('json', Array.from(object, part), progress)
  // Of a map or a set with fields, JSON has only these.
  if (!isPlain || Object.keys(object).length === 0) {
    if (object instanceof Map) return composed('map', Array.from(object, part), progress)
    if (object instanceof Set) return composed('set', Array.from(object, part), progress)
  }
  const prototypes = prototypesOf(object)
  const name = classOf(object)
  const toJson = isPlain ? undefined : toJsonOf(object)
  if (toJson !== undefined) {
    progress.classes.add(name)
    return part(toJson.call(object, ''))
  }
  const inherited = prototypes
    .flatMap((one) => Object.entries(Object.getOwnPropertyDescriptors(one)))
    .filter(([key]) => key !== 'constructor' && !Object.hasOwn(object, key))
  if (inherited.some(([key, one]) => 'get' in one || key === 'valueOf' || key === 'toString'))
    progress.misleading.add(name)
  const members = isPlain ? [] : inherited
  const methods = members.filter(([, one]) => typeof one.value === 'function').map(([key]) => key)
  const getters = members.map(([key]) => key).filter((key) => !methods.includes(key))
  const entries = Object.entries(object)
  const fields: (readonly [string, StoredCopy])[] = []
  for (const [key, one] of entries) {
    const copy = part(one, key)
    // A field that JSON leaves out reads as `undefined` without a type, and takes no room.
    if (isPlain && copy.value === undefined) progress.values--
    else fields.push([key, copy])
  }
  if (prototypes.length > 0) {
    const isHidden = entries.length === 0 && (methods.length > 0 || getters.length === 0)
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
  return composed('json', Object.fromEntries(fields), progress, methods)
}

function classOf(object: object): string {
  return prototypesOf(object)[0]?.constructor?.name ?? 'Object'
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
  { isPlain }: CopyOptions,
  methods: readonly string[] = [],
): StoredCopy {
  const entries = Object.entries(copies)
  const value = Array.isArray(copies)
    ? copies.map((one) => one.value)
    : Object.fromEntries(entries.map(([key, one]) => [key, one.value]))
  const parts = entries.flatMap(([key, { type }]) => (type ? [[key, type] as const] : []))
  if (is === 'json' && parts.length + methods.length === 0) return { value }
  if (isPlain && parts.length > partsMax) {
    const types = keysOf(copies).map((key) => (Reflect.get(copies, key) as StoredCopy).type ?? null)
    return { value, type: { is, ...sharing(types) } }
  }
  const type = { is, parts: Object.fromEntries(parts), ...(methods.length > 0 && { methods }) }
  return { value, type }
}

/** Sorted, because a store may reorder the fields of an object. */
function keysOf(object: object): readonly string[] {
  return Array.isArray(object) ? Object.keys(object) : Object.keys(object).sort()
}

function sharing(types: readonly (Type | null)[]): Pick<Type, 'shared' | 'indexes'> {
  const shared: (Type | null)[] = []
  const known = new Map<string, number>()
  const indexes = types.map((type) => {
    const text = JSON.stringify(type)
    const index = known.get(text) ?? shared.push(type) - 1
    known.set(text, index)
    return index
  })
  return shared.length === 1 ? { shared } : { shared, indexes }
}

function refusal(what: string): TxError {
  const text = `an argument or a result cannot be stored, because a part of it is ${what}. Use plain objects, arrays, maps, sets, dates, bytes and primitive values`
  return new TxError('invalid-option', text)
}

/** A method that a copy lacks fails when it is used, and is never skipped silently. */
const missing = (what: string) => (): never => {
  throw refusal(what)
}

interface Buffers {
  readonly prototype: object
  from(bytes: number[]): Uint8Array
}

/** Browsers have no `Buffer`. */
const buffers = (): Buffers | undefined => Reflect.get(globalThis, 'Buffer') as Buffers | undefined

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
  date: (time: string | number | null) => new Date(time ?? Number.NaN),
  bytes: (bytes: number[]) => Uint8Array.from(bytes),
  buffer: ({ data }: { data: number[] }) => (buffers() as Buffers).from(data),
  map: (entries: [unknown, unknown][]) => new Map(entries),
  set: (items: unknown[]) => new Set(items),
}

/** A new value for each call. */
export function valueOf({ value, type }: StoredCopy): unknown {
  if (type === undefined)
    return typeof value === 'object' ? JSON.parse(JSON.stringify(value)) : value
  const revive = revivers[type.is] as (json: unknown) => unknown
  if (type.exact !== undefined) return withJson(revive(type.exact), value)
  if (typeof value !== 'object' || value === null) return revive(value)
  const { shared, indexes, methods = [] } = type
  const parts: Readonly<Record<string, Type | null | undefined>> = shared
    ? Object.fromEntries(keysOf(value).map((key, at) => [key, shared[indexes?.[at] ?? 0]]))
    : (type.parts ?? {})
  const part = (key: string): unknown => {
    const own = Object.hasOwn(parts, key) && parts[key]
    return valueOf({ value: Reflect.get(value, key), ...(own && { type: own }) })
  }
  if (Array.isArray(value)) return revive(value.map((_, at) => part(String(at))))
  const fields = Object.fromEntries(
    Object.keys({ ...value, ...parts }).map((key) => [key, part(key)]),
  )
  if (methods.length === 0) return revive(fields)
  const lost = methods.map((key) => [key, { get: missing(`the method ${key}`) }])
  return Object.setPrototypeOf(fields, Object.defineProperties({}, Object.fromEntries(lost)))
}

/** A date keeps the JSON of its class until it is changed, because the engines store their values again. */
function withJson(revived: unknown, json: unknown): unknown {
  if (!(revived instanceof Date)) return revived
  const time = revived.getTime()
  const toJson = (): unknown =>
    Object.is(revived.getTime(), time) ? json : Date.prototype.toJSON.call(revived)
  return Object.defineProperty(revived, 'toJSON', { value: toJson, writable: true })
}

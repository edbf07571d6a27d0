/** Decides which members of a value an expression may read, and keeps prototypes out of reach. */

/**
 * A part of a value could not be read. The evaluator adds the column.
 *
 * @example
 * ```ts
 * try {
 *   readIndex([1], {}, 'safe')
 * } catch (error) {
 *   if (!(error instanceof AccessError) || error.code !== 'type') throw error
 * }
 * ```
 */
export class AccessError extends Error {
  override readonly name = 'AccessError'
  readonly code: 'unknown-name' | 'refused' | 'type' | 'call-failed'

  constructor(code: AccessError['code'], problem: string, options?: ErrorOptions) {
    super(problem, options)
    this.code = code
  }
}

/**
 * How much of a value an expression may read.
 *
 * - `safe`: own data properties, and listed members of strings and collections.
 * - `open`: getters and inherited members too.
 *
 * Neither mode reads a name that leads to prototypes.
 */
export type Access = 'safe' | 'open'

const FORBIDDEN_NAMES: ReadonlySet<string> = new Set(['__proto__', 'constructor', 'prototype'])

/** Methods as they were at load time. Later changes of the prototypes have no effect here. */
function captureMethods(
  prototype: object,
  ...names: readonly string[]
): ReadonlyMap<string, unknown> {
  return new Map(names.map((name) => [name, Reflect.get(prototype, name) as unknown]))
}

const STRING_METHODS = captureMethods(
  String.prototype,
  'at',
  'endsWith',
  'includes',
  'indexOf',
  'slice',
  'startsWith',
  'toLowerCase',
  'toUpperCase',
  'trim',
)
const LIST_METHODS = captureMethods(Array.prototype, 'at', 'includes', 'indexOf', 'slice')
const MAP_METHODS = captureMethods(Map.prototype, 'get', 'has')
const SET_METHODS = captureMethods(Set.prototype, 'has')

function allowedMethods(target: unknown): ReadonlyMap<string, unknown> | undefined {
  if (typeof target === 'string') return STRING_METHODS
  if (Array.isArray(target)) return LIST_METHODS
  if (target instanceof Map) return MAP_METHODS
  return target instanceof Set ? SET_METHODS : undefined
}

function isValue(value: unknown): boolean {
  return typeof value !== 'function'
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null
}

/** Reads an own data property; in `open` mode, any property. */
function member(target: unknown, name: string, access: Access): unknown {
  if (FORBIDDEN_NAMES.has(name)) throw new AccessError('refused', `${name} leads to prototypes`)
  if (!isObject(target)) return undefined
  const own = Object.getOwnPropertyDescriptor(target, name)
  if (own !== undefined && 'value' in own) return own.value as unknown
  if (access === 'open') return Reflect.get(target, name) as unknown
  if (own !== undefined) throw new AccessError('refused', `${name} is a getter`)
  return undefined
}

/**
 * Reads a property by its name. An expression can call a function, but cannot read it as a value.
 *
 * @example
 * ```ts
 * if (readProperty({ term: 3 }, 'term', 'safe') !== 3) throw new Error('term is an own property')
 * if (readProperty({}, 'toString', 'safe') !== undefined) throw new Error('toString is inherited')
 * ```
 */
export function readProperty(target: unknown, name: string, access: Access): unknown {
  const hasLength = typeof target === 'string' || Array.isArray(target)
  if (hasLength && name === 'length') return target.length
  if ((target instanceof Map || target instanceof Set) && name === 'size') return target.size
  const value = member(target, name, access)
  if (typeof value === 'function') throw new AccessError('refused', `${name} is a function`)
  return value
}

/**
 * Calls `callee`. An error of the callee becomes the cause of a `call-failed`.
 *
 * @example
 * ```ts
 * const largest = call(Math.max, undefined, 'max', [1, 5, 2])
 * if (largest !== 5) throw new Error(String(largest))
 * ```
 */
export function call(
  callee: unknown,
  target: unknown,
  name: string,
  args: readonly unknown[],
): unknown {
  if (typeof callee !== 'function') {
    throw new AccessError('unknown-name', `there is no method ${name}`)
  }
  let result: unknown
  try {
    result = Reflect.apply(callee, target, args)
  } catch (error) {
    throw new AccessError('call-failed', `${name} failed: ${String(error)}`, { cause: error })
  }
  if (typeof result !== 'function') return result
  throw new AccessError('refused', `${name} returned a function`)
}

/**
 * Calls a listed method, or a method that the object itself holds.
 *
 * @example
 * ```ts
 * const text = callMethod('leader', 'toUpperCase', [], 'safe')
 * if (text !== 'LEADER') throw new Error(String(text))
 * ```
 */
export function callMethod(
  target: unknown,
  name: string,
  args: readonly unknown[],
  access: Access,
): unknown {
  const callee = allowedMethods(target)?.get(name) ?? member(target, name, access)
  return call(callee, target, name, args)
}

/**
 * Reads an element by its index or key. Returns `undefined` if there is no such element.
 *
 * @example
 * ```ts
 * if (readIndex(['a', 'b'], 1, 'safe') !== 'b') throw new Error('b has the index 1')
 * ```
 */
export function readIndex(target: unknown, index: unknown, access: Access): unknown {
  if (target instanceof Map) {
    const value = Map.prototype.get.call(target, index) as unknown
    if (typeof value !== 'function') return value
    throw new AccessError('refused', 'this element is a function')
  }
  if (typeof index !== 'string' && typeof index !== 'number') {
    throw new AccessError('type', 'an index is a number or a string')
  }
  if (typeof target === 'string') return typeof index === 'number' ? target[index] : undefined
  return readProperty(target, String(index), access)
}

/**
 * Returns the elements of a collection. A map or an object gives records of `key` and `value`.
 * Functions are left out, because an expression cannot read them as values.
 *
 * @example
 * ```ts
 * const elements = elementsOf(new Set([1, 2]), 'safe')
 * if (elements.length !== 2) throw new Error(String(elements))
 * ```
 */
export function elementsOf(target: unknown, access: Access): readonly unknown[] {
  if (Array.isArray(target) || target instanceof Set) return Array.from(target).filter(isValue)
  if (target instanceof Map) {
    const entries = Array.from(target as ReadonlyMap<unknown, unknown>)
    return entries
      .filter(([key, value]) => isValue(key) && isValue(value))
      .map(([key, value]) => ({ key, value }))
  }
  if (!isObject(target)) throw new AccessError('type', 'only collections have elements')
  const keys = Object.keys(target).filter(
    (key) => !FORBIDDEN_NAMES.has(key) && isValue(member(target, key, access)),
  )
  return keys.map((key) => ({ key, value: member(target, key, access) }))
}

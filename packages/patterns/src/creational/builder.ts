/**
 * Builder: a program sets the fields of an object step by step, and the type names the missing
 * ones.
 *
 * ```text
 * stagedBuilder ─▶ host(…) ─▶ port(…) ─▶ tls(…)? retries(…)? ─▶ build()
 *                  each step returns a new builder whose type has the remaining steps
 * ```
 *
 * `stagedBuilder` asks for the required fields in the declared order. Each stage has one method, so
 * a forgotten or swapped field does not compile. The optional fields and `build` come last, in any
 * order. Every step returns a new builder, so several objects can start from one half-filled
 * builder.
 *
 * Callers without types get the same rules at run time. A step out of order throws, and so does an
 * early `build`.
 *
 * When not to use it: an object literal also names its fields and has checked types. Use a builder
 * if steps depend on each other, if the result needs validation, or if several objects share the
 * first steps.
 *
 * Lockstep has the idea in `packages/sim/src/record/rows.ts`: it collects the rows of a frame
 * one by one and takes them out as a whole.
 */

/** The error codes of a builder. */
export type BuilderFault = 'out-of-order' | 'missing' | 'invalid' | 'reserved'

/**
 * A step came out of order, a required field is missing, or the result is invalid.
 *
 * @example
 * ```ts
 * import { BuilderError, stagedBuilder } from '@lockstep/patterns/creational/builder'
 *
 * const ports = stagedBuilder<{ port: number }>()(['port'], {}, ({ port }) =>
 *   port > 0 ? undefined : 'port is above 0',
 * )
 * try {
 *   ports.start().port(-1).build()
 * } catch (error) {
 *   if (!(error instanceof BuilderError) || error.code !== 'invalid') throw error
 * }
 * ```
 */
export class BuilderError extends Error {
  override readonly name = 'BuilderError'
  readonly code: BuilderFault

  constructor(code: BuilderFault, message: string) {
    super(message)
    this.code = code
  }
}

/** A builder before its next required field. It has a method for this field only. */
export type Stage<T, Order extends readonly PropertyKey[]> = Order extends readonly [
  infer Next extends keyof T,
  ...infer Rest extends readonly PropertyKey[],
]
  ? { readonly [K in Next]: (value: T[K]) => Stage<T, Rest> }
  : FinalStage<T>

/** A builder with all required fields. Any field can be set, also a second time. */
export type FinalStage<T> = {
  readonly [K in keyof T]-?: (value: T[K]) => FinalStage<T>
} & {
  /** Returns the object. Throws `BuilderError` 'invalid'. */
  build(): T
}

/** The fields without a default. */
type RequiredKeys<T, Defaults> = Exclude<keyof T, keyof Defaults>

/** Is `never` if `Order` leaves out a required field. */
type CheckedOrder<T, Defaults, Order extends readonly PropertyKey[]> =
  Exclude<RequiredKeys<T, Defaults>, Order[number]> extends never ? Order : never

/** Starts builders for one kind of object. */
export interface Builders<T, Order extends readonly PropertyKey[]> {
  /** Returns a builder that has only the defaults. */
  start(): Stage<T, Order>
  /** Returns a builder with all fields of an object. `from(x).build()` equals `x`. */
  from(object: T): FinalStage<T>
}

/**
 * Declares the builders of `T`: the required fields in order, defaults for the others, and a check.
 *
 * Each built object gets default arrays, maps, sets and plain objects of its own. Other objects among the
 * defaults are shared.
 *
 * `check` returns an error message for an invalid result. The call has two steps, because the caller names
 * `T` and the compiler infers the rest. Throws `BuilderError` 'reserved' if a field is named `build`.
 *
 * @example
 * ```ts
 * import { stagedBuilder } from '@lockstep/patterns/creational/builder'
 *
 * interface Job {
 *   name: string
 *   command: string
 *   retries: number
 * }
 * const jobs = stagedBuilder<Job>()(['name', 'command'], { retries: 0 })
 * const nightly = jobs.start().name('nightly')
 * const job = nightly.command('backup').retries(3).build()
 * if (job.name !== 'nightly' || job.retries !== 3) throw new Error('all fields are set')
 * ```
 */
export function stagedBuilder<T extends object>(): <
  const Order extends readonly (keyof T & string)[],
  Defaults extends Partial<T>,
>(
  order: Order & CheckedOrder<T, Defaults, Order>,
  defaults: Defaults,
  check?: (object: T) => string | undefined,
) => Builders<T, Order> {
  return (order, defaults, check = () => undefined) => {
    const names: readonly string[] = order
    const fieldNames = new Set([...names, ...Object.keys(defaults)])
    if (fieldNames.has('build'))
      throw new BuilderError('reserved', "a field cannot be named 'build'")
    const spec: BuilderSpec = {
      order: names,
      fieldNames,
      defaults: {},
      check: (object) => check(object as T),
    }
    const withDefaults: BuilderSpec = { ...spec, defaults: { ...defaults } }
    return {
      start: () => builderAt(withDefaults, {}, 0) as ReturnType<Builders<T, typeof order>['start']>,
      from: (object) => builderAt(spec, { ...(object as Fields) }, names.length) as FinalStage<T>,
    }
  }
}

interface BuilderSpec {
  readonly order: readonly string[]
  readonly fieldNames: ReadonlySet<string>
  readonly defaults: Fields
  readonly check: (object: unknown) => string | undefined
}

type Fields = Readonly<Record<string, unknown>>

/** A builder that holds `fields`, including the first `stage` required ones. */
function builderAt(spec: BuilderSpec, fields: Fields, stage: number): unknown {
  const next = spec.order[stage]
  const set = (name: string, value: unknown): unknown => {
    if (next !== undefined && name !== next)
      throw new BuilderError('out-of-order', `'${name}' was set too early; set '${next}' first`)
    return builderAt(spec, { ...fields, [name]: value }, Math.min(stage + 1, spec.order.length))
  }
  const names = new Set([...spec.fieldNames, ...Object.keys(fields)])
  return Object.freeze({
    ...Object.fromEntries([...names].map((name) => [name, (value: unknown) => set(name, value)])),
    build: () => buildObject(spec, fields, next),
  })
}

function buildObject(spec: BuilderSpec, fields: Fields, next: string | undefined): Fields {
  if (next !== undefined)
    throw new BuilderError('missing', `'${next}' is missing; set it before build`)
  const object = { ...(copyData(spec.defaults) as Fields), ...fields }
  const problem = spec.check(object)
  if (problem !== undefined) throw new BuilderError('invalid', problem)
  return object
}

/** Copies data, so that a change of one built object does not show in the next one. */
function copyData(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(copyData)
  if (value instanceof Map) return new Map([...value].map(([key, item]) => [key, copyData(item)]))
  if (value instanceof Set) return new Set([...value].map(copyData))
  if (typeof value !== 'object' || value === null) return value
  if (Object.getPrototypeOf(value) !== Object.prototype) return value
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, copyData(item)]))
}

/** @deprecated Use `FinalStage`. */
export type Final<T> = FinalStage<T>

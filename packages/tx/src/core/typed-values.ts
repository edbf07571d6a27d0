/**
 * The inputs, results and signals of sagas, TCC actions and barriers. They keep their types across a restart.
 *
 * The engines hold the values themselves. A store gets their JSON, which is what earlier releases stored, and their
 * types beside it. JSON without types stays as it is.
 */
import { messageOf } from '@lockstep/process/async'
import { warnOnce } from '@lockstep/process/internal'
import * as v from 'valibot'
import { type Copying, copyOf, type Type, valueOf } from './stored-copy.ts'
import { asStored } from './stored-value.ts'
import { TxError } from './tx-error.ts'

type Values = Readonly<Record<string, unknown>>

/** The types of those values that JSON alone does not describe, by the names of the values. */
export type Types = Readonly<Record<string, Type>>

export const typesSchema: v.GenericSchema<Types> = v.custom<Types>(
  (one) => typeof one === 'object' && one !== null,
)

/** The maximum number of characters of one value's types. They share a row and a packet with the JSON. */
const typesLengthMax = 1 << 18
const tooManyTypes = `the types of an input or a result have more than ${typesLengthMax} characters`
/** The types without which JSON loses data. No key matches, because its quotes are escaped. */
const essentialType = /"is":"(?:bigint|number|bytes|map|set)"/

/**
 * Copies a value as recovery would read it.
 *
 * @throws {TxError} `invalid-option` if it is too long, or has a cycle or an object whose state is hidden.
 */
export function asRestored(value: unknown): unknown {
  const { copy, misleading } = plainCopyOf(value)
  const json = asStored(copy.value)
  for (const name of misleading)
    warnOnce(
      `an instance of ${name} is stored or sent as JSON, without its class, getters and methods: use plain data`,
    )
  const types = JSON.stringify(copy.type ?? null)
  if (types.length <= typesLengthMax) return copy.type ? valueOf({ ...copy, value: json }) : json
  if (essentialType.test(types)) throw new TxError('invalid-option', tooManyTypes)
  warnOnce(`${tooManyTypes}, so it is stored as plain JSON, in which a Date is a string`)
  return json
}

function plainCopyOf(value: unknown): Copying {
  try {
    return copyOf(value, { isPlain: true })
  } catch (cause) {
    if (cause instanceof TxError) throw cause
    const text = `an input or a result cannot be stored: ${messageOf(cause)}`
    throw new TxError('invalid-option', text, { cause })
  }
}

/** Separates values of `asRestored` into their JSON and their types, if they have any. */
export function splitTypes<Given extends Values>(
  values: Given,
): readonly [json: Record<keyof Given, unknown>, beside: { readonly types?: Types }] {
  const copies = Object.entries(values).map(
    ([name, one]) => [name, copyOf(one, { isPlain: true, isChecked: true }).copy] as const,
  )
  const json = copies.map(([name, { value }]) => [name, JSON.parse(JSON.stringify(value ?? null))])
  const types = copies.flatMap(([name, { type }]) => (type ? [[name, type] as const] : []))
  return [Object.fromEntries(json), types.length > 0 ? { types: Object.fromEntries(types) } : {}]
}

/**
 * The inverse of `splitTypes`. Values without a type stay as they are.
 *
 * @throws {TxError} `log-unreadable`.
 */
export function joinTypes<Json extends object>(json: Json, types: Types = {}): Json {
  try {
    const typed = Object.entries(types).map(([name, type]) => [
      name,
      valueOf({ value: Reflect.get(json, name), type }),
    ])
    return { ...json, ...Object.fromEntries(typed) }
  } catch (cause) {
    const text = 'a stored value has a type that this version cannot read'
    throw new TxError('log-unreadable', text, { cause })
  }
}

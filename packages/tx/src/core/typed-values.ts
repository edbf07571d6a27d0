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
import { checkLength, lengthMax } from './stored-value.ts'
import { TxError } from './tx-error.ts'

type Values = Readonly<Record<string, unknown>>

/** The types of those values that JSON alone does not describe, by the names of the values. */
export type Types = Readonly<Record<string, Type>>

export const typesSchema: v.GenericSchema<Types> = v.custom<Types>(
  (one) => typeof one === 'object' && one !== null,
)

/** The type of an item can be several times as long as its JSON. */
const typeLengthMax = 8 * lengthMax

/**
 * Copies a value as recovery would read it.
 *
 * @throws {TxError} `invalid-option` if it is too long, or has a cycle or an object whose state is hidden.
 */
export function asRestored(value: unknown): unknown {
  const { copy, misleading } = plainCopyOf(value)
  checkLength(JSON.stringify(copy.value ?? null), lengthMax)
  checkLength(JSON.stringify(copy.type ?? null), typeLengthMax)
  for (const name of misleading)
    warnOnce(
      `an instance of ${name} is stored or sent as JSON, without its class, getters and methods: use plain data`,
    )
  return valueOf(copy)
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
  const { value, type } = copyOf(values, { isPlain: true, isChecked: true }).copy
  const json = Object.entries(Object(value)).map(([name, one]) => [
    name,
    JSON.parse(JSON.stringify(one ?? null)),
  ])
  return [Object.fromEntries(json), type?.parts ? { types: type.parts } : {}]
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

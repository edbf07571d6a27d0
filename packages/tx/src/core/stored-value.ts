import { messageOf } from '@lockstep/process/async'
import { warnOnce } from '@lockstep/process/internal'
import * as v from 'valibot'
import { TxError } from './tx-error.ts'

/** The maximum number of characters of one stored value, as JSON. */
const lengthMax = 1 << 20

/**
 * Round-trips a value through JSON, as recovery or a consumer would read it. One without JSON, such as `undefined`,
 * becomes `null`.
 *
 * @throws {TxError} `invalid-option` if it is too long, or if JSON would lose some of it.
 */
export function asStored(value: unknown): unknown {
  const text = jsonOf(value)
  if (text.length <= lengthMax) return JSON.parse(text)
  const reason = `an input or a result has ${text.length} characters, and may have ${lengthMax}`
  throw new TxError('invalid-option', reason)
}

/** JSON in ASCII, which no character set of a column or a connection changes. */
export function asciiJson(value: unknown): string {
  return JSON.stringify(value).replace(
    /[^ -~]/g,
    (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
}

function jsonOf(value: unknown): string {
  try {
    return JSON.stringify(value, refuseLoss) ?? 'null'
  } catch (cause) {
    const text = `an input, a result or a body cannot be stored as JSON: ${messageOf(cause)}`
    throw new TxError('invalid-option', text, { cause })
  }
}

/** A replacer, which sees each value after its `toJSON`. */
function refuseLoss(key: string, value: unknown): unknown {
  const lost = lostIn(value)
  if (lost === undefined) return value
  const subject = key === '' ? 'it' : `'${key}'`
  throw new TypeError(
    `${subject} is ${lost}. Use plain objects, arrays, strings and finite numbers`,
  )
}

function lostIn(value: unknown): string | undefined {
  if (typeof value === 'number') return Number.isFinite(value) ? undefined : String(value)
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return undefined
  const prototype: unknown = Object.getPrototypeOf(value)
  if (prototype === null || Object.getPrototypeOf(prototype) === null) return undefined
  // An instance without enumerable properties, such as a Map, has state that JSON would lose.
  const isHidden = ArrayBuffer.isView(value) || Object.keys(value).length === 0
  const instance = `an instance of ${value.constructor.name}`
  if (isHidden) return instance
  if (Object.values(Object.getOwnPropertyDescriptors(prototype)).some((one) => 'get' in one))
    warnOnce(
      `${instance} is stored or sent as JSON, which leaves out its getters: use a plain object`,
    )
  return undefined
}

/**
 * Parses a stored record.
 *
 * @throws {TxError} `log-unreadable`.
 */
export function readStored<Value>(
  log: string,
  schema: v.GenericSchema<Value>,
  input: unknown,
): Value {
  const result = v.safeParse(schema, input)
  if (result.success) return result.output
  const [issue] = result.issues
  const path = v.getDotPath(issue) ?? 'record'
  const text = `${log} has a ${path} that this version cannot read: ${issue.message}`
  throw new TxError('log-unreadable', text)
}

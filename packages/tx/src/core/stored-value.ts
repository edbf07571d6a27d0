import * as v from 'valibot'
import { TxError } from './tx-error.ts'

/** The most characters of one stored value, as JSON. */
const lengthMax = 1 << 20

/**
 * The value as a reader after a crash gets it. Without JSON of its own, such as `undefined`, it is
 * `null`.
 *
 * @throws {TxError} `invalid-option` if it is too long to be stored.
 */
export function asStored(value: unknown): unknown {
  const text = (JSON.stringify(value) as string | undefined) ?? 'null'
  if (text.length <= lengthMax) return JSON.parse(text)
  const reason = `an input or a result has ${text.length} characters, and may have ${lengthMax}`
  throw new TxError('invalid-option', reason)
}

/**
 * Reads what a log holds.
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

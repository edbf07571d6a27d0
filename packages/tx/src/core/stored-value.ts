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

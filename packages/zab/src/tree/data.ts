import { textBytes } from '@lockstep/process/validation'

/**
 * The encoding of `data` if it is not a UTF-8 string. ZooKeeper's clients write any bytes, and also `null`,
 * which they distinguish from the empty array.
 *
 * | encoding | `data` |
 * |---|---|
 * | `base64` | bytes that are not UTF-8, in Base64 with padding |
 * | `null` | empty |
 */
export type Encoding = 'base64' | 'null'

/** The data of a znode. A plain string has no `encoding`, so it is stored as all releases store it. */
export interface Content {
  readonly data: string
  readonly encoding?: Encoding
}

/** The decoded length of the data, in bytes. */
export function lengthOf({ data, encoding }: Content): number {
  if (encoding !== 'base64') return textBytes(data)
  return (data.length / 4) * 3 - paddingOf(data)
}

/** Whether `data` has the form that its encoding demands. */
export function isEncoded({ data, encoding }: Content): boolean {
  if (encoding === 'base64') return isBase64(data)
  return encoding === undefined || data === ''
}

/** The characters between `+` and `z` that are not digits of Base64. */
const nonDigits = ',-.:;<=>?@[\\]^_`'.split('')

/** A character class of several ranges would mispredict a branch at most characters of random data. */
function isBase64(text: string): boolean {
  const digits = text.slice(0, text.length - paddingOf(text))
  return (
    text.length % 4 === 0 &&
    /^[+-z]*$/.test(digits) &&
    !nonDigits.some((one) => digits.includes(one))
  )
}

function paddingOf(base64: string): number {
  return base64.endsWith('==') ? 2 : Number(base64.endsWith('='))
}

/** Adds the encoding to a record, if there is one. */
export function withEncoding<Plain extends object>(
  plain: Plain,
  encoding: Encoding | undefined,
): Plain & Pick<Content, 'encoding'> {
  return encoding === undefined ? plain : { ...plain, encoding }
}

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
  const padding = data.endsWith('==') ? 2 : Number(data.endsWith('='))
  return (data.length / 4) * 3 - padding
}

/** Whether `data` has the form that its encoding demands. */
export function isEncoded({ data, encoding }: Content): boolean {
  if (encoding === 'base64') return data.length % 4 === 0 && /^[A-Za-z\d+/]*={0,2}$/.test(data)
  return encoding === undefined || data === ''
}

/** Adds the encoding to a record, if there is one. */
export function withEncoding<Plain extends object>(
  plain: Plain,
  encoding: Encoding | undefined,
): Plain & Pick<Content, 'encoding'> {
  return encoding === undefined ? plain : { ...plain, encoding }
}

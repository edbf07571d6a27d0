import { clipped } from '@lockstep/process/internal'
import { areBytes } from '../bytes.ts'
import { idMax } from '../generator.ts'
import { IdError } from '../id-error.ts'

/** An encoding of Snowflake ids. */
export interface SnowflakeForm<Written> {
  /** @throws {IdError} `not-an-id` unless the id is from 0 to 2^63 - 1. */
  write(id: bigint): Written
  /** @throws {IdError} `not-an-id` if the value is not an id in this form. */
  read(written: Written): bigint
}

/** The type of an id in each form. */
export interface SnowflakeForms {
  readonly bigint: bigint
  readonly decimal: string
  readonly base62: string
  readonly bytes: Uint8Array
}

const bigint: SnowflakeForm<bigint> = { write: exactId, read: exactId }

/** Decimal digits without leading zeros, as in JSON and databases. */
const decimal: SnowflakeForm<string> = { write: (id) => String(exactId(id)), read: exactId }

/** The digits are in ASCII order, so the strings sort numerically. */
const digits62 = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz'

/** 62^11 is the first power above 2^63. */
const width62 = 11

/** Always eleven base-62 digits. The strings sort numerically. */
const base62: SnowflakeForm<string> = {
  write: (id) => inBase62(exactId(id), width62),
  read(text: unknown) {
    if (typeof text !== 'string' || !/^[0-9A-Za-z]{11}$/.test(text))
      throw notAnId(String(text), '11 letters and digits')
    let id = 0n
    for (const digit of text) id = id * 62n + BigInt(digits62.indexOf(digit))
    return within(id, text)
  },
}

/** Eight big-endian bytes, which sort numerically. */
const bytes: SnowflakeForm<Uint8Array> = {
  write(id) {
    const written = new Uint8Array(8)
    new DataView(written.buffer).setBigUint64(0, exactId(id))
    return written
  },
  read(written) {
    if (!areBytes(written, 8)) throw notAnId(`[${written?.length} bytes]`, '8 bytes')
    return within(
      new DataView(Uint8Array.from(written).buffer).getBigUint64(0),
      `[${written.join()}]`,
    )
  },
}

/**
 * All forms by name. `read` reverses `write`. The base 62 and byte forms sort like the numbers. A `bigint`, a
 * decimal string and a safe integer are interchangeable as input. A larger number is refused, because it may have
 * been rounded.
 */
export const snowflakeForms: {
  readonly [Name in keyof SnowflakeForms]: SnowflakeForm<SnowflakeForms[Name]>
} = { bigint, decimal, base62, bytes }

/** Writes a number with `width` digits of base 62. */
export function inBase62(number: bigint, width: number): string {
  let text = ''
  for (let rest = number; text.length < width; rest /= 62n) {
    text = digits62.charAt(Number(rest % 62n)) + text
  }
  return text
}

/** Parses an id from a driver or JSON. A number above 2^53 may have been rounded to another id. */
function exactId(value: unknown): bigint {
  const text = String(value)
  const isExact =
    typeof value === 'bigint' ||
    Number.isSafeInteger(value) ||
    (typeof value === 'string' && /^(?:0|[1-9]\d{0,18})$/.test(value))
  if (isExact) return within(BigInt(text), text)
  throw notAnId(text, 'a bigint, at most 19 decimal digits, or a number below 2^53')
}

function within(id: bigint, shown: string): bigint {
  if (id < 0n || id > idMax) throw notAnId(shown, 'a number of 63 bits')
  return id
}

function notAnId(shown: string, expected: string): IdError {
  const text = clipped(shown, 40)
  return new IdError('not-an-id', `'${text}' is not an id: expected ${expected}`)
}

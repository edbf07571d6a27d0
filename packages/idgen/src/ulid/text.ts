/**
 * The string form of a ULID: 26 digits of Crockford's base 32 for 128 bits. The first 48 bits are a time.
 *
 * The strings sort numerically. A UUID of version 7 has the same parts. So the bytes of one kind can be
 * written as the other.
 */
import { clipped } from '@lockstep/process/internal'
import { areBytes } from '../bytes.ts'
import { IdError } from '../id-error.ts'

/** Without I, L, O and U, which look like other characters or form words. */
const digits32 = '0123456789ABCDEFGHJKMNPQRSTVWXYZ'

/** The fields of a ULID. */
export interface UlidFields {
  /** The time of its creation in milliseconds of Unix time. */
  readonly timeMs: number
}

/** Two digits for each number of ten bits. */
export const digitPairs: readonly string[] = Array.from(
  { length: 1024 },
  (_, bits) => digits32.charAt(bits >>> 5) + digits32.charAt(bits & 31),
)

/** The first digit is at most 7, because 26 digits have 130 bits and a ULID has 128. */
const form = /^[0-7][0-9A-HJKMNP-TV-Z]{25}$/i

/** Returns whether a string is a ULID, in upper or lower case. */
export function isUlid(text: string): boolean {
  return typeof text === 'string' && form.test(text)
}

/**
 * Encodes sixteen bytes as a ULID in upper case. The bytes may also be those of a UUID.
 *
 * @throws {IdError} `not-an-id` if there are not sixteen bytes.
 */
export function ulidText(bytes: Uint8Array): string {
  if (!areBytes(bytes, 16)) throw notAUlid(`[${bytes.length} bytes]`)
  const number = bytes.reduce((sum, byte) => (sum << 8n) | BigInt(byte), 0n)
  return Array.from({ length: 13 }, (_, pair) => {
    const bits = (number >> BigInt(120 - pair * 10)) & 1023n
    return digitPairs[Number(bits)]
  }).join('')
}

/**
 * Returns the sixteen bytes of a ULID.
 *
 * @throws {IdError} `not-an-id` if the string is not a ULID.
 */
export function ulidBytes(text: string): Uint8Array {
  const number = numberOf(text)
  return Uint8Array.from({ length: 16 }, (_, at) => Number((number >> BigInt(120 - at * 8)) & 255n))
}

/**
 * Reads the fields of a ULID.
 *
 * @throws {IdError} `not-an-id` if the string is not a ULID.
 */
export function ulidFields(text: string): UlidFields {
  return { timeMs: Number(numberOf(text) >> 80n) }
}

function numberOf(text: string): bigint {
  if (!isUlid(text)) throw notAUlid(text)
  let number = 0n
  for (const digit of text.toUpperCase()) number = number * 32n + BigInt(digits32.indexOf(digit))
  return number
}

function notAUlid(value: unknown): IdError {
  const shown = typeof value === 'string' ? value : `[${typeof value}]`
  const text = clipped(shown, 40)
  const expected = '26 digits of base 32 without I, L, O and U, where the first one is 0 to 7'
  return new IdError('not-an-id', `'${text}' is not a ULID: expected ${expected}`)
}

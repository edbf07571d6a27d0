import { clipped } from '@lockstep/process/internal'
import { areBytes } from '../bytes.ts'
import { IdError } from '../id-error.ts'
import { hex } from './hex.ts'

/** The UUID with all bits 0 (RFC 9562, section 5.9). */
export const nilUuid = '00000000-0000-0000-0000-000000000000'

/** The UUID with all bits 1 (RFC 9562, section 5.10). */
export const maxUuid = 'ffffffff-ffff-ffff-ffff-ffffffffffff'

/** The fields of a UUID. */
export interface UuidFields {
  /** The version, from 1 to 8. The nil UUID has 0, and the max UUID has 15. */
  readonly version: number
  /** Only in version 7: the time of its creation in milliseconds of Unix time. */
  readonly timeMs?: number
  /**
   * Only in version 7: the 26 bits after the time. In ids of this package they count within the
   * millisecond.
   */
  readonly counter?: number
}

const form = /^[0-9a-f]{8}-[0-9a-f]{4}-[1-8][0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/i

/** Whether a string is a UUID of a known version, or the nil or max UUID. Case-insensitive. */
export function isUuid(text: string): boolean {
  if (typeof text !== 'string') return false
  if (form.test(text)) return true
  const lower = text.toLowerCase()
  return lower === nilUuid || lower === maxUuid
}

/**
 * Returns the sixteen bytes of a UUID.
 *
 * @throws {IdError} `not-an-id` if the string is not a UUID.
 */
export function uuidBytes(text: string): Uint8Array {
  if (!isUuid(text)) throw notAUuid(text)
  const digits = text.replaceAll('-', '')
  return Uint8Array.from({ length: 16 }, (_, at) =>
    Number.parseInt(digits.slice(at * 2, at * 2 + 2), 16),
  )
}

/**
 * Encodes sixteen bytes as a UUID in lower case. Any bytes will do, even those of a ULID.
 *
 * @throws {IdError} `not-an-id` if there are not sixteen bytes.
 */
export function uuidText(bytes: Uint8Array): string {
  if (!areBytes(bytes, 16)) throw notAUuid(`[${bytes.length} bytes]`)
  const digits = Array.from(bytes, (byte) => hex[byte]).join('')
  return [
    digits.slice(0, 8),
    digits.slice(8, 12),
    digits.slice(12, 16),
    digits.slice(16, 20),
    digits.slice(20),
  ].join('-')
}

/**
 * Reads the fields of a UUID.
 *
 * @throws {IdError} `not-an-id` if the string is not a UUID.
 */
export function uuidFields(text: string): UuidFields {
  if (!isUuid(text)) throw notAUuid(text)
  const version = Number.parseInt(text.charAt(14), 16)
  if (version !== 7) return { version }
  const high = Number.parseInt(text.slice(15, 18), 16)
  const low = Number.parseInt(text.slice(19, 23), 16) & 0x3fff
  return {
    version,
    timeMs: Number.parseInt(text.slice(0, 8) + text.slice(9, 13), 16),
    counter: high * 2 ** 14 + low,
  }
}

function notAUuid(value: unknown): IdError {
  const shown = typeof value === 'string' ? value : `[${typeof value}]`
  const text = clipped(shown, 40)
  const expected = '8-4-4-4-12 hexadecimal digits with a version from 1 to 8'
  return new IdError('not-an-id', `'${text}' is not a UUID: expected ${expected}`)
}

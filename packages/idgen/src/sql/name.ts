import { clipped } from '@lockstep/process/internal'
import { IdError } from '../id-error.ts'

/** The width of name columns, in characters rather than UTF-16 code units. */
const charactersMax = 128

/** Control characters, and lone surrogates, which cannot be encoded. */
const unwritable = /[\p{Cc}\p{Cs}]/u

/**
 * Validates a name that a database will store and compare, and returns it.
 *
 * Databases truncate long names, ignore trailing spaces, and replace what they cannot encode. Then two names
 * share a row, and both get the same ids.
 *
 * @throws {IdError} `invalid-option`. `what` says whose name it is.
 */
export function checkedName(what: string, name: string): string {
  const isStoredAsItIs = name !== '' && name === name.trim() && !unwritable.test(name)
  if (isStoredAsItIs && hasAtMost(charactersMax, name)) return name
  const shown = JSON.stringify(clipped(name, 40))
  const rule = `use 1 to ${charactersMax} characters, no control characters, and no spaces at the ends`
  throw new IdError('invalid-option', `${shown} cannot be the name of ${what}: ${rule}`)
}

/** Returns whether a string fits into a column of this width. */
export function hasAtMost(characters: number, text: string): boolean {
  return (
    text.length <= characters ||
    (text.length <= 2 * characters && Array.from(text).length <= characters)
  )
}

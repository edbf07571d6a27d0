import { IdError } from '../id-error.ts'

const longest = 60

/**
 * Validates an unquoted SQL identifier, and returns it.
 *
 * @throws {IdError} `invalid-option` if SQL could read it as anything but a name.
 */
export function identifier(name: string): string {
  if (name.length <= longest && /^[a-z_][a-z0-9_]*(\.[a-z_][a-z0-9_]*)?$/i.test(name)) return name
  const text = `'${name}' is not a valid name for a table or sequence: use up to ${longest} letters, digits and '_'`
  throw new IdError('invalid-option', text)
}

const part = '(?:[a-z_][a-z0-9_$]*|"(?:[^"\\p{Cc}\\p{Cs}]|"")+")'
const quotableName = new RegExp(`^${part}(?:\\.${part})?$`, 'iu')

/**
 * Validates an identifier that is passed to PostgreSQL as a parameter, and returns it. Quotes keep capital
 * letters and other characters, as in `"User_id_seq"`.
 *
 * @throws {IdError} `invalid-option` if PostgreSQL could not read it as a name.
 */
export function quotable(name: string): string {
  if (name.length <= 4 * longest && quotableName.test(name)) return name
  const shown = name.slice(0, longest)
  const text = `'${shown}' is not a valid name for a table or sequence: use letters, digits and '_', or quotes as in '"User_id_seq"'`
  throw new IdError('invalid-option', text)
}

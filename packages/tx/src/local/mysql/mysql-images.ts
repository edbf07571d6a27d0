/** SQL that writes a row image of MySQL or MariaDB, which is a list of literals, and SQL that reads it back. */
import type { TextRow } from '@lockstep/drivers'

/** Stands for MySQL's `float` and `double`. */
export const mysqlDouble = 'mysql-double'

/** All images of a transaction together are no larger. */
const fieldBytesMax = 2 ** 26
const exactNumber = /^(?:(?:tiny|small|medium|big)?int|decimal|year|bit)$/
const asciiText = /^(?:date|time|uuid|inet)/

/** An expression for the image of some values. A `type` is a data type, and then a character set. */
export function encodeImage(
  values: readonly { readonly value: string; readonly type: string }[],
): string {
  const all = values.map(
    ({ value, type }) => `if(${value} is null, 'null', concat(${literalParts(value, type)}))`,
  )
  return `concat(${all.join(", ',', ")})`
}

/** The arguments of a `concat` that writes a value. */
function literalParts(value: string, type: string): string {
  const [name = '', charset] = type.split(' ')
  // MySQL rounds the text of a double to 22 characters, except in JSON.
  if (type === mysqlDouble) return `convert(cast(${value} + 0e0 as json) using ascii)`
  // The text of a `float` has too few digits.
  if (name === 'float' || name === 'double') return `${value} + 0e0`
  if (exactNumber.test(name)) return `${value} + 0`
  // The text of a `timestamp` depends on the time zone of the connection.
  if (name === 'timestamp')
    return `if(${value} = 0, '0', concat('from_unixtime(', unix_timestamp(${value}), ')'))`
  if (asciiText.test(name)) return `'_ascii x''', hex(convert(${value} using ascii)), ''''`
  return `'_${charset ?? 'binary'} x''', hex(${value}), ''''`
}

/** Expressions for one field of an image. */
export interface DecodedField {
  /** The value, with the column's type and collation. */
  readonly value: string
  /** Whether the literal has the form of that type. After a migration it may not. */
  readonly fits: string
}

/** Reads the field at an index. `column` is its row of the catalog, as `readShape` selects it. */
export function decodeField(image: string, index: number, column: TextRow): DecodedField {
  const { charset, collated } = column
  const [type, declared] = [String(column['type']), String(column['declared'])]
  const literal = `substring_index(substring_index(${image}, ',', ${index + 1}), ',', -1)`
  const field = (value: string, form: string): DecodedField => ({
    value: `if(${literal} = 'null', null, ${value})`,
    fits: `(${literal} = 'null' or ${literal} ${form})`,
  })
  const between = (open: string, close: string): string =>
    `substring_index(substring_index(${literal}, '${open}', -1), '${close}', 1)`
  // Without a length, the server's estimate of it overflows, and a derived table stores an empty string.
  const length = Math.min(Number(column['octets'] ?? fieldBytesMax), fieldBytesMax)
  const bytes = `unhex(left(${between("x''", "''")}, ${2 * length}))`
  if (type === 'float' || type === 'double') return field(`${literal} + 0e0`, "not like '%x%'")
  if (exactNumber.test(type)) {
    const integer = /^bit|unsigned/.test(declared) ? 'unsigned' : 'signed'
    const exact = /^decimal\S*/.exec(declared)?.[0] ?? integer
    return field(`cast(${literal} as ${exact})`, "not like '%x%'")
  }
  if (type === 'timestamp')
    return field(`from_unixtime(cast(${between('(', ')')} as decimal(20, 6)))`, "like 'from%'")
  if (asciiText.test(type))
    return field(
      `cast(convert(${bytes} using ascii) as ${declared.split(' ')[0]})`,
      "like '_ascii %'",
    )
  const text = collated ? `convert(${bytes} using ${charset}) collate ${collated}` : bytes
  return field(text, `like '_${charset ?? 'binary'} %'`)
}

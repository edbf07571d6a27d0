/** SQL that writes a row image of SQLite, which is a list of literals. */

/** Quotes a string literal. */
export function quoteText(value: string): string {
  return `'${value.replaceAll("'", "''")}'`
}

/** An expression for the image of some values. Any column can hold any type, and `quote` would cut a string at its first NUL. */
export function encodeImage(values: readonly { readonly value: string }[]): string {
  const literals = values.map(
    ({ value }) =>
      `iif(typeof(${value}) = 'text', 'cast(x''' || hex(${value}) || ''' as text)', quote(${value}))`,
  )
  return literals.join(" || ',' || ")
}

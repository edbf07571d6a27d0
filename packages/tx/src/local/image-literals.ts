/** Every form that a trigger writes. Nothing else from an undo record gets into a statement. */
const literal =
  /^(?:null|-?[\d.]+(?:e[+-]?\d+)?|(?:_\w+ )?x'[\da-f]*'|cast\(x'[\da-f]*' as text\)|from_unixtime\([\d.]+\))$/i

/** The SQL literals in a row image of MySQL or SQLite. `undefined` unless it consists of `count` of them. */
export function literalsIn(image: string, count: number): readonly string[] | undefined {
  const values = image.split(',')
  return values.length === count && values.every((one) => literal.test(one)) ? values : undefined
}

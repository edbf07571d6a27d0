const levelsMax = 32
const partsMax = 20_000

/** Copies plain data. Anything else, such as a `Map`, throws a `TypeError` that calls the data `what`. */
export function plainCopy<Data>(data: Data, what: string): Data {
  let parts = 0
  const copy = (value: unknown, level: number): unknown => {
    if (++parts > partsMax) throw new TypeError(`${what} has more than ${partsMax} parts`)
    if (level > levelsMax) throw new TypeError(`${what} has more than ${levelsMax} levels`)
    if (value === null || value === undefined) return value
    if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean') {
      return value
    }
    if (Array.isArray(value)) return Array.from(value, (item) => copy(item, level + 1))
    const kind = Object.prototype.toString.call(value).slice('[object '.length, -1)
    if (kind !== 'Object') {
      throw new TypeError(
        `${what} contains a ${kind}. Use only numbers, strings, booleans, null, arrays and plain objects`,
      )
    }
    return Object.fromEntries(
      Object.entries(value).map(([key, inner]) => [key, copy(inner, level + 1)]),
    )
  }
  return copy(data, 0) as Data
}

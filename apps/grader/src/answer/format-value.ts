import { clippedToFit } from '@lockstep/process/internal'

const lengthMax = 160
const itemsMax = 12
const levelsMax = 4

/** Formats any value as a short literal. */
export function formatValue(value: unknown): string {
  return clippedToFit(formatNested(value, 0), lengthMax)
}

function formatNested(value: unknown, level: number): string {
  if (typeof value === 'string') return `'${clippedToFit(value, lengthMax)}'`
  if (typeof value === 'function') return 'function'
  if (typeof value === 'bigint') return `${value}n`
  if (typeof value !== 'object' || value === null) return String(value)
  if (level >= levelsMax) return '…'
  const listed = (items: readonly unknown[], write: (item: never) => string): string =>
    [
      ...items.slice(0, itemsMax).map((item) => write(item as never)),
      ...(items.length > itemsMax ? ['…'] : []),
    ].join(', ')
  if (Array.isArray(value)) return `[${listed(value, (item) => formatNested(item, level + 1))}]`
  const kind = Object.prototype.toString.call(value).slice('[object '.length, -1)
  if (kind !== 'Object') return kind
  const field = ([key, inner]: [string, unknown]): string =>
    `${key}: ${formatNested(inner, level + 1)}`
  const fields = listed(Object.entries(value), field)
  return fields === '' ? '{}' : `{ ${fields} }`
}

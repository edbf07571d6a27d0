import { isPlain, isRecord, textBytes } from '@lockstep/process/validation'

/** The deepest nesting of an operation. Transactions and snapshots add some levels of their own. */
const levelsMax = 64

/** The approximate wire size of plain data; never less than that of its strings. */
export function sizeOf(value: unknown): number {
  if (typeof value === 'string') return 2 + textBytes(value)
  if (!isRecord(value)) return typeof value === 'number' ? 9 : 5
  let size = 2
  if (Array.isArray(value)) for (const element of value) size += sizeOf(element)
  else for (const name in value) size += 1 + textBytes(name) + sizeOf(value[name])
  return size
}

/** Whether an untrusted value is plain data of at most `bytesMax` bytes. */
export function fits(value: unknown, bytesMax: number): boolean {
  return isPlain(value, levelsMax) && sizeOf(value) <= bytesMax
}

/** How many of the first items take at most `bytesMax` together. A larger first item counts alone. */
export function countWithin<Item>(
  items: readonly Item[],
  bytesMax: number,
  bytesOf: (item: Item, index: number) => number,
): number {
  let left = bytesMax
  const end = items.findIndex((item, index) => {
    left -= bytesOf(item, index)
    return left < 0 && index > 0
  })
  return end === -1 ? items.length : end
}

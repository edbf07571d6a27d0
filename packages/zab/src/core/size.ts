import { isPlain, isRecord, textBytes } from '@lockstep/process/validation'

/** The deepest nesting of an operation. Transactions and snapshots add some levels of their own. */
const levelsMax = 64

/** About how many bytes plain data takes in a message, and never fewer than the texts in it. */
export function sizeOf(value: unknown): number {
  if (typeof value === 'string') return 2 + textBytes(value)
  if (!isRecord(value)) return typeof value === 'number' ? 9 : 5
  let size = 2
  if (Array.isArray(value)) for (const element of value) size += sizeOf(element)
  else for (const name in value) size += 1 + textBytes(name) + sizeOf(value[name])
  return size
}

/** Whether a value of unknown origin is plain data of at most so many bytes. */
export function fits(value: unknown, bytesMax: number): boolean {
  return isPlain(value, levelsMax) && sizeOf(value) <= bytesMax
}

/** How many of the first items take at most `bytesMax` together. A larger first item counts alone. */
export function countWithin<Item>(
  items: readonly Item[],
  bytesMax: number,
  bytesOf: (item: Item, place: number) => number,
): number {
  let left = bytesMax
  const end = items.findIndex((item, place) => {
    left -= bytesOf(item, place)
    return left < 0 && place > 0
  })
  return end === -1 ? items.length : end
}

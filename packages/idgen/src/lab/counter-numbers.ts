/** The number within a day has ten digits (`redis/redis-sequence.ts`). */
const digitsOfNumber = 10

/** The number within its day of an id that Redis counted. */
export function numberOfDay(id: string): number {
  return Number(id.slice(-digitsOfNumber))
}

/** The numbers from `first` up to, but not including, `end`. */
export function rangeText(first: number, end: number): string {
  return end - first === 1 ? `${first}` : `${first}–${end - 1}`
}

/** The range of ids that a database or Redis counted. */
export function countedText(ids: readonly string[]): string {
  return rangeText(numberOfDay(ids[0] ?? '0'), numberOfDay(ids.at(-1) ?? '0') + 1)
}

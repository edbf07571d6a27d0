import { everyKey, type KeyRange, noEnd, prefixOf } from './range.ts'

export function rangeText(range: KeyRange): string {
  const { key, end } = range
  if (end === undefined) return key
  if (key === everyKey.key && end === noEnd) return 'all keys'
  if (end === noEnd) return `${key} …`
  return end === prefixOf(key).end ? `${key}*` : `${key} … ${end}`
}

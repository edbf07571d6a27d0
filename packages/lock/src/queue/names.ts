import type { QueueEntry } from './queue-session.ts'

/** Makes a part of a path from any text. It has no slash, and is never one or two dots. */
export function nameOf(text: string): string {
  return encodeURIComponent(text).replaceAll('.', '%2E')
}

/** The text of a name. A name that `nameOf` has not made stays as it is. */
export function textOf(name: string): string {
  try {
    return decodeURIComponent(name)
  } catch {
    return name
  }
}

/** The name of an entry in a queue. */
export function entryNameOf({ holder, holdersMax }: Omit<QueueEntry, 'id'>): string {
  return `${holdersMax}~${nameOf(holder)}`
}

/** Reads the name of an entry. Entries of other programs have `NaN` as their number. */
export function entryOf(name: string, id: string): QueueEntry {
  const [holdersMax = '', ...holder] = name.split('~')
  const isOwn = holder.length > 0
  return {
    id,
    holder: textOf(holder.join('~')),
    holdersMax: isOwn ? Number(holdersMax) : Number.NaN,
  }
}

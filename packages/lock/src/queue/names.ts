import type { QueueEntry } from './queue-session.ts'

/** Encodes a string as a path segment. It has no slash, and is never one or two dots. */
export function encodeName(text: string): string {
  return encodeURIComponent(text).replaceAll('.', '%2E')
}

/** Decodes a path segment. A malformed one is returned unchanged. */
export function decodeName(name: string): string {
  try {
    return decodeURIComponent(name)
  } catch {
    return name
  }
}

export function entryNameOf({ holder, holdersMax }: Omit<QueueEntry, 'id'>): string {
  return `${holdersMax}~${encodeName(holder)}`
}

/** Parses an entry name. A foreign application's entry has `NaN` as its `holdersMax`. */
export function entryOf(name: string, id: string): QueueEntry {
  const [holdersMax = '', ...holder] = name.split('~')
  const isOwn = holder.length > 0
  return {
    id,
    holder: decodeName(holder.join('~')),
    holdersMax: isOwn ? Number(holdersMax) : Number.NaN,
  }
}

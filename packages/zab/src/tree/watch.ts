import type { TreeEvent } from './event.ts'
import type { Watch, WatchKind } from './messages.ts'
import type { TreeQuery } from './operation.ts'
import { isWithin } from './path.ts'

const eventsOf: Readonly<Record<WatchKind, readonly TreeEvent['type'][]>> = {
  data: ['created', 'deleted', 'data-changed'],
  children: ['deleted', 'children-changed'],
  persistent: ['created', 'deleted', 'data-changed', 'children-changed'],
  recursive: ['created', 'deleted', 'data-changed'],
}

/** Whether a watch gets an event. */
export function concerns({ kind, path }: Watch, event: TreeEvent): boolean {
  const matchesPath = kind === 'recursive' ? isWithin(event.path, path) : event.path === path
  return matchesPath && (event.type === 'missed' || eventsOf[kind].includes(event.type))
}

/** Whether a watch ends with its first event. */
export function isOneShot({ kind }: Watch): boolean {
  return kind === 'data' || kind === 'children'
}

/** The watch that fires when a query's result changes. */
export function watchOf({ type, path }: TreeQuery): Watch {
  return { kind: type === 'children' ? 'children' : 'data', path }
}

import type { Milliseconds, NodeId } from '@lockstep/process'
import { clientOf } from '../../lock-store.ts'
import type { KeyState } from './redis-data.ts'

/** A lock as its server keeps it, for people. */
export interface ShownLock {
  readonly resource: string
  readonly holders: readonly NodeId[]
  readonly token: number
  readonly waiting: readonly NodeId[]
}

const keyOfLock = /^lock:\{(.+)\}$/

/** Reads the locks from the keys of a server. */
export function shownLocks(
  states: readonly KeyState[],
  wallMs: Milliseconds,
): readonly ShownLock[] {
  const nodesIn = (lines = ''): readonly NodeId[] =>
    [...lines.matchAll(/\n(\S+) (\d+)/g)]
      .filter(([, , untilMs]) => Number(untilMs) > wallMs)
      .map(([, holder = '']) => clientOf(holder))
  return states
    .filter(({ key }) => keyOfLock.test(key))
    .map(({ key, text }) => {
      const [holders, queue] = text.split('|')
      const token = Number.parseInt(text, 10)
      return {
        resource: resourceOf([key]),
        holders: nodesIn(holders),
        token,
        waiting: nodesIn(queue),
      }
    })
}

/** The resource whose lock a key belongs to, as messages name it. */
export function resourceOf([key = '']: readonly string[]): string {
  return keyOfLock.exec(key)?.[1] ?? ''
}

import type { Context, Message, ProcessPort, RecoveredState } from '@lockstep/process'
import type { RecordStore } from '../log/recorded-decisions.ts'

/**
 * The disk of a process as the store of a log. A record counts once the disk holds it, or at once if a
 * flaw says so.
 */
export function contextStore<One, All>(
  context: Context<Message, One, All>,
  port: ProcessPort,
  saved: RecoveredState<One, All>,
  whenToCount: 'synced' | 'now' = 'synced',
): RecordStore<One, All> {
  let next = saved.first + saved.entries.length
  return {
    saved,
    newLife: () =>
      `${context.incarnation}x${Math.floor(context.random('life') * 36 ** 6).toString(36)}`,
    append: (record) => {
      const position = context.append(record)
      next = position + 1
      return whenToCount === 'now' ? Promise.resolve() : port.synced(position)
    },
    compact: (snapshot) => context.compact(snapshot, next),
    close: () => Promise.resolve(),
  }
}

import type { Milliseconds } from '@lockstep/process'
import { IdError } from '../id-error.ts'
import type { SnowflakeLayout } from './layout.ts'

/**
 * How a generator handles clock rollback, when the clock is behind its last id.
 *
 * - `wait`: waits until the clock catches up. Timestamps are accurate and ids stay ordered, but callers wait.
 * - `throw`: throws immediately, reporting how far the clock is behind.
 * - `borrow`: continues from its last timestamp, at most `aheadMaxMs` (default 1000) ahead of the clock. Ids
 *   stay ordered and callers do not wait, but timestamps run ahead. This also helps when a tick has no ids
 *   left.
 * - `reserve`: follows the clock back and advances the layout's turn field (a clock sequence). Timestamps are
 *   accurate, but the order follows the clock. If no turn is free for that tick, it waits as with `wait`.
 */
export type ClockBack =
  | { readonly policy: 'wait' }
  | { readonly policy: 'throw' }
  | { readonly policy: 'borrow'; readonly aheadMaxMs?: Milliseconds }
  | { readonly policy: 'reserve' }

/** Returns how many ticks the ids may be ahead of the clock. */
export function aheadTicksMax(clockBack: ClockBack, layout: SnowflakeLayout): number {
  if (clockBack.policy === 'reserve' && layout.turnBits === 0) {
    throw new IdError(
      'invalid-option',
      'the policy reserve needs turnBits in the layout, such as 2',
    )
  }
  if (clockBack.policy !== 'borrow') return 0
  const { aheadMaxMs = 1000 } = clockBack
  if (aheadMaxMs >= layout.tickMs) return Math.floor(aheadMaxMs / layout.tickMs)
  const text = `aheadMaxMs must be at least one tick (${layout.tickMs} ms), not ${aheadMaxMs}`
  throw new IdError('invalid-option', text)
}

/** What the logs have in common that several processes can open. */
import { type InterruptibleClock, type Milliseconds, systemClock } from '@lockstep/process'
import { type BackoffOptions, backoffMs, option, type OptionRules } from '@lockstep/process/async'
import { jitterOf } from '../core/jitter.ts'
import { aClock, anyWait } from '../core/options.ts'
import { takenOver } from '../core/taken-over.ts'
import type { LeaseOptions } from './lease.ts'

/** Says whose decisions a shared log holds. */
export interface SharedLogOptions extends LeaseOptions {
  /** The name of the coordinator. Each one has records of its own. */
  readonly name: string
  /** The longest time for which a decision is saved again while the server does not answer. Default: 10 s. */
  readonly retryMs?: Milliseconds
  readonly clock?: InterruptibleClock
}

export const sharedLogRules: OptionRules<SharedLogOptions> = {
  name: option.required(option.text),
  retryMs: anyWait,
  clock: aClock,
  leaseMs: option.duration(),
  signal: option.any,
}

/** How one write of a decision ended. `fenced`: another life has begun. */
export type Attempt =
  | 'saved'
  | 'fenced'
  | { readonly error: unknown; readonly maybeApplied: boolean }

const backoff: BackoffOptions = { firstMs: 50, longestMs: 500 }

/** Writes a decision until the server answers. To save the same decision twice is safe. */
export async function saveWithRetries(
  { name, retryMs = 10_000, clock = systemClock }: SharedLogOptions,
  write: () => Promise<Attempt>,
): Promise<void> {
  const until = clock.elapsed() + retryMs
  let mayBeSaved = false
  for (let pauses = 0; ; pauses++) {
    const attempt = await write()
    if (attempt === 'saved') return
    if (attempt === 'fenced') throw takenOver(name, mayBeSaved)
    mayBeSaved ||= attempt.maybeApplied
    if (clock.elapsed() >= until) throw attempt.error
    await clock.sleep(backoffMs(backoff, pauses, jitterOf(clock)))
  }
}

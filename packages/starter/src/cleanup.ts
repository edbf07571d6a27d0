import type { Lifecycle } from '@lockstep/framework/ioc'
import { Cancellation, type Milliseconds, systemClock } from '@lockstep/process'
import { messageOf } from '@lockstep/process/async'
import { warn } from '@lockstep/process/internal'

const firstMs: Milliseconds = 60_000
const everyMs: Milliseconds = 3_600_000
/** By then no request of a branch is in flight any more. */
const ageMs: Milliseconds = 86_400_000

/** Removes the fences of old TCC and saga branches, whose table would otherwise grow for ever. */
export function fenceCleanup(fences: {
  removeOlderThan(ageMs: Milliseconds): Promise<void>
}): Lifecycle {
  const signal = new Cancellation()
  const repeat = async (): Promise<void> => {
    for (let waitMs = firstMs; ; waitMs = everyMs) {
      await systemClock.sleep(waitMs, { signal, background: true }).catch(() => undefined)
      if (signal.aborted) return
      await fences.removeOlderThan(ageMs).catch((error: unknown) => {
        if (!signal.aborted)
          warn(`old rows of lockstep_fence were not removed: ${messageOf(error)}`)
      })
    }
  }
  return { start: () => void repeat(), stop: () => signal.cancel() }
}

import type { Lifecycle } from '@lockstep/framework/ioc'
import { Cancellation, type Milliseconds, systemClock } from '@lockstep/process'
import { messageOf } from '@lockstep/process/async'
import { warn } from '@lockstep/process/internal'

const firstMs: Milliseconds = 60_000
const everyMs: Milliseconds = 3_600_000

/** Removes the old rows of a table, which would otherwise grow for ever. */
export function cleanupOf(table: string, removeOld: () => Promise<void>): Lifecycle {
  const signal = new Cancellation()
  const repeat = async (): Promise<void> => {
    for (let waitMs = firstMs; ; waitMs = everyMs) {
      await systemClock.sleep(waitMs, { signal, background: true }).catch(() => undefined)
      if (signal.aborted) return
      await removeOld().catch((error: unknown) => {
        if (!signal.aborted) warn(`old rows of ${table} were not removed: ${messageOf(error)}`)
      })
    }
  }
  return { start: () => void repeat(), stop: () => signal.cancel() }
}

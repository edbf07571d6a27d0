import { setImmediate } from 'node:timers/promises'
import { type InterruptibleClock, systemClock } from '@lockstep/process'

/** The clock of a search on real servers. After a stall of this process, timers run before sockets are read, which would look like silence. */
export const realClock: InterruptibleClock = {
  ...systemClock,
  async sleep(ms, options) {
    await systemClock.sleep(ms, options)
    await setImmediate()
  },
}

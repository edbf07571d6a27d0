import type { Milliseconds } from './context.ts'
import type { Clock } from './ports.ts'
import type { Signal } from './signal.ts'

/** Options of a sleep: its abort signal, and whether it keeps the process alive. */
export interface SleepOptions {
  /** Ends the sleep early. The sleep then rejects with the signal's reason. */
  readonly signal?: Signal
  /** If true, the process may exit during the sleep. Use this for background work. */
  readonly background?: boolean
}

/** Clocks whose sleeps can end early. `systemClock` is the real one, and a `ProcessPort` is one in every runtime. */
export interface InterruptibleClock extends Clock {
  /** Resolves after `after` milliseconds of `elapsed` time. */
  sleep(after: Milliseconds, options?: SleepOptions): Promise<void>
}

import type { Clock } from '@lockstep/process'
import { failSpan, inSpan, isTracer, type Report, tracedIn } from '@lockstep/process/internal'
import type { Span, Tracer } from '@lockstep/process/observe'
import type { HeldLock } from './held-lock.ts'
import { LockError } from './lock-error.ts'

const traced = tracedIn('lock')

/** Reports the acquisitions and holds of one client, as events and as spans. */
export class LockEvents {
  readonly #report: Report | undefined
  readonly #tracer: Tracer | undefined
  readonly #clock: Clock

  constructor(report: Report | undefined, tracer: Tracer | undefined, clock: Clock) {
    this.#report = report
    this.#tracer = tracer
    this.#clock = clock
    for (const name of ['acquire-failed', 'lost']) report?.declare(name)
  }

  async acquiring<Held extends HeldLock | undefined>(
    resource: string,
    acquire: () => Promise<Held>,
  ): Promise<Held> {
    const beganMs = this.#clock.elapsed()
    const fields = () => ({ resource, durationMs: this.#clock.elapsed() - beganMs })
    try {
      const held = await traced(this.#tracer, 'acquire', { resource }, acquire)
      if (held === undefined) this.#report?.('busy', 'debug', fields())
      else this.#report?.('acquired', 'debug', { ...fields(), token: held.token })
      return held
    } catch (error) {
      // A failing store is reported as one outage, however many callers it fails.
      const isTimeout = error instanceof LockError && error.code === 'timeout'
      this.#report?.('acquire-failed', isTimeout ? 'warn' : 'debug', { ...fields(), error })
      throw error
    }
  }

  /** Calls `use` in a span that lasts until the lock is released or lost. */
  holding<Result>(held: HeldLock, use: () => Result): Result {
    const { resource, token } = held
    const beganMs = this.#clock.elapsed()
    const hold = (span?: Span): Result => {
      held.onEnd((error) => {
        const fields = { resource, token, durationMs: this.#clock.elapsed() - beganMs }
        if (error === undefined) this.#report?.('released', 'debug', fields)
        else this.#report?.('lost', 'warn', { ...fields, error })
        if (span !== undefined && error !== undefined) failSpan(span, error)
        span?.end()
      })
      return use()
    }
    if (!isTracer(this.#tracer)) return hold()
    return inSpan(this.#tracer, 'lock', 'hold', { resource, token: String(token) }, hold)
  }
}

import {
  type AbortSignal,
  type InterruptibleClock,
  type Milliseconds,
  orAborted,
  setAlarm,
} from '@lockstep/process'
import { Deadline } from '@lockstep/process/async'
import { DriverError } from '../driver-error.ts'
import { MemberFailure } from './failures.ts'

export type MemberRequest<Reply> = (url: string, signal: AbortSignal) => Promise<Reply>

/** A hanging connection must not hold up the requests that come later. */
const requestMsMax: Milliseconds = 5_000

/** A member that takes longer may be paused or partitioned, so the next one is tried. */
const slowMs: Milliseconds = 500

/** The members of a cluster. Requests go to one of them until it fails or is slow. */
export class Members {
  readonly #urls: readonly string[]
  readonly #clock: InterruptibleClock
  #current = 0

  constructor(urls: readonly string[], clock: InterruptibleClock) {
    this.#urls = urls
    this.#clock = clock
  }

  get url(): string {
    return this.#urls[this.#current] ?? ''
  }

  /**
   * Resolves with the first response. An idempotent request also goes to the next member if one is slow or
   * fails. Other requests do so only if they were certainly not sent, so that no write happens twice.
   */
  async send<Reply>(request: MemberRequest<Reply>, isIdempotent: boolean): Promise<Reply> {
    const late = (): Error => new Error(`etcd did not answer within ${requestMsMax} ms`)
    const deadline = new Deadline({
      clock: this.#clock,
      timeoutMs: requestMsMax,
      late,
      background: true,
    })
    try {
      return await orAborted(this.#race(request, isIdempotent, deadline), deadline)
    } finally {
      deadline.cancel()
    }
  }

  #race<Reply>(
    request: MemberRequest<Reply>,
    isIdempotent: boolean,
    deadline: Deadline,
  ): Promise<Reply> {
    const first = this.#current
    const failures: MemberFailure[] = []
    let tried = 0
    return new Promise((resolve, reject) => {
      const tryNext = (): void => {
        if (tried === this.#urls.length || deadline.aborted) return
        const at = (first + tried++) % this.#urls.length
        const failOver = (retries: boolean): void => {
          if (this.#current === at && !deadline.aborted)
            this.#current = (at + 1) % this.#urls.length
          if (retries) tryNext()
        }
        const clearAlarm = setAlarm(this.#clock, slowMs, () => failOver(isIdempotent), {
          background: true,
        })
        deadline.addEventListener('abort', clearAlarm)
        request(this.#urls[at] ?? '', deadline.signal).then(resolve, (error: unknown) => {
          clearAlarm()
          if (!(error instanceof MemberFailure)) return reject(error)
          failures.push(error)
          failOver(isIdempotent || error.isUnsent)
          if (failures.length === tried) reject(errorOf(failures))
        })
      }
      tryNext()
    })
  }
}

function errorOf(failures: readonly MemberFailure[]): Error {
  const text = failures.map(({ message }) => message).join('; ')
  if (failures.every(({ isPermanent }) => isPermanent)) return new DriverError('refused', text)
  return new Error(text, { cause: failures[0]?.cause })
}

import { type Clock, type Milliseconds, systemClock } from '@lockstep/process'
import type { LockClaim } from '../../core/lock-store.ts'
import {
  type NamedHolder,
  ScriptRunner,
  type ScriptRunnerOptions,
  type MasterRequirements,
} from '../script-runner.ts'

/** One master's response to a lock request. */
export type Vote =
  | { readonly is: 'granted'; readonly token: number }
  | {
      readonly is: 'taken'
      readonly againMs: Milliseconds
      readonly position: number
      readonly quarantineMs: Milliseconds
    }
  /** The holder has sent a newer request. */
  | { readonly is: 'outdated' }

/** The mode of a request: a single try, as a waiter, or as the holder that other masters have granted. */
export type RequestMode = 'once' | 'waiting' | 'holding'

const codeOf: Readonly<Record<RequestMode, number>> = { once: 0, waiting: 1, holding: 2 }

/**
 * A hung master must not exhaust memory. It gets no more requests once this many are in flight and none has
 * completed for this long. A master that is merely busy completes some.
 */
const inFlightMax = 1_000
const hangsAfterMs: Milliseconds = 2_000

const requirements: MasterRequirements = {
  keys: ['since', 'run'],
  withoutInfo: {
    problem: 'Redlock cannot notice that a master has restarted from a snapshot',
    remedy: 'allow its user INFO',
    needsPowerLoss: false,
  },
}

/** One of the independent Redis servers of Redlock. */
export class Master {
  readonly #scripts: ScriptRunner
  readonly #ttlMsMax: Milliseconds
  /** Each holder's latest request, while it is in flight. */
  readonly #voting = new Map<string, Promise<Vote>>()
  readonly #clock: Clock
  #inFlight = 0
  /** The time of the last response, or of the first request after it. */
  #lastProgressAtMs: Milliseconds = 0
  /** Whether this master timed out. Later rounds do not wait for it until it responds again. */
  isUnresponsive = false

  constructor(options: ScriptRunnerOptions, ttlMsMax: Milliseconds, clock: Clock = systemClock) {
    this.#clock = clock
    this.#scripts = new ScriptRunner(options, requirements)
    this.#ttlMsMax = ttlMsMax
  }

  /** Requests the lock, with a token that is not lower than `tokenMin`, and near the `proposal`. */
  vote(claim: LockClaim, mode: RequestMode, tokenMin = 0, proposal = 0): Promise<Vote> {
    const values = [codeOf[mode], this.#ttlMsMax, tokenMin, proposal]
    /** Forgets the request. Returns whether it was the holder's last one. */
    const settled = (): boolean =>
      this.#voting.get(claim.holder) === voting && this.#voting.delete(claim.holder)
    const voting: Promise<Vote> = this.#run('ask', claim, values).then(
      ([status, number, position, , quarantineMs]): Vote => {
        if (!settled()) return { is: 'outdated' }
        return status === 'granted'
          ? { is: 'granted', token: Number(number) }
          : {
              is: 'taken',
              againMs: Math.max(1, Number(number)),
              position: Number(position),
              quarantineMs: Number(quarantineMs),
            }
      },
      (error: unknown) => {
        settled()
        throw error
      },
    )
    this.#voting.set(claim.holder, voting)
    return voting
  }

  /**
   * Releases the lock if it still has this token, and queues at this position unless it is 0. Resolves with
   * whether the holder would get the lock now.
   */
  async stepBack(claim: LockClaim, token: number, position: number): Promise<boolean> {
    const values = [position, this.#ttlMsMax, token]
    const [isNext] = await this.#run('stepBack', claim, values)
    return isNext === '1'
  }

  async extend(claim: LockClaim): Promise<boolean> {
    const [isOurs] = await this.#run('extend', claim)
    return isOurs === '1'
  }

  async leave(claim: LockClaim): Promise<boolean> {
    const voting = this.#voting.get(claim.holder)
    const [wasOurs] = await this.#run('leave', claim)
    if (wasOurs === '1' || voting === undefined) return wasOurs === '1'
    // The holder has not waited for this vote, and its release may have overtaken the request.
    await voting.catch(() => undefined)
    return await this.leave(claim)
  }

  listen(client: string, onWake: (holder: string) => void): Promise<void> {
    return this.#scripts.listen(client, onWake)
  }

  /** Resolves with the holder for whom this master votes, or with none. */
  async holders(resource: string): Promise<readonly NamedHolder[]> {
    const holder = await this.#track(() => this.#scripts.holderOf(resource))
    return holder === undefined ? [] : [holder]
  }

  close(): Promise<void> {
    return this.#scripts.close()
  }

  #run(...request: Parameters<ScriptRunner['run']>): Promise<readonly string[]> {
    return this.#track(() => this.#scripts.run(...request))
  }

  async #track<Result>(send: () => Promise<Result>): Promise<Result> {
    if (this.#inFlight === 0) this.#lastProgressAtMs = this.#clock.elapsed()
    if (
      this.#inFlight >= inFlightMax &&
      this.#clock.elapsed() - this.#lastProgressAtMs > hangsAfterMs
    ) {
      throw new Error(`the master leaves ${this.#inFlight} requests unanswered`)
    }
    this.#inFlight++
    try {
      const response = await send()
      this.isUnresponsive = false
      this.#lastProgressAtMs = this.#clock.elapsed()
      return response
    } finally {
      this.#inFlight--
    }
  }
}

import { type Clock, type Milliseconds, systemClock } from '@lockstep/process'
import { LockError } from '../../lock-error.ts'
import type { LockClaim } from '../../lock-store.ts'
import {
  type NamedHolder,
  ScriptRunner,
  type ScriptRunnerOptions,
  type ServerNeeds,
} from '../script-runner.ts'

/** What one master says to somebody who asks for a lock. */
export type Vote =
  | { readonly is: 'granted'; readonly token: number }
  | {
      readonly is: 'taken'
      readonly againMs: Milliseconds
      readonly place: number
      readonly quarantineMs: Milliseconds
    }
  /** The holder has asked again meanwhile. */
  | { readonly is: 'outdated' }

/** How somebody asks a master: once, as one who waits, or as the holder whom other masters know. */
export type Asking = 'once' | 'waiting' | 'holding'

const codeOf: Readonly<Record<Asking, number>> = { once: 0, waiting: 1, holding: 2 }

/**
 * A master that hangs must not fill the memory. It gets no more questions if it has left this many open, and
 * has answered none for this long. A master that only has much to do answers some.
 */
const openMax = 1_000
const hangsAfterMs: Milliseconds = 2_000

const needs: ServerNeeds = {
  keys: ['since', 'run'],
  withoutInfo() {
    const text =
      'Redlock cannot notice that a master has restarted from a snapshot: allow its user INFO, or turn snapshots off and give checksServer: false'
    throw new LockError('invalid-option', text)
  },
}

/** One of the independent Redis servers of Redlock. */
export class Master {
  readonly #scripts: ScriptRunner
  readonly #ttlMsMax: Milliseconds
  /** The last vote of each holder, while it is on its way. */
  readonly #voting = new Map<string, Promise<Vote>>()
  readonly #clock: Clock
  #open = 0
  /** The time of the last answer, or of the first question after it. */
  #heardAtMs: Milliseconds = 0
  /** Whether this master did not answer in time. Others wait for it no more until it answers. */
  isSilent = false

  constructor(options: ScriptRunnerOptions, ttlMsMax: Milliseconds, clock: Clock = systemClock) {
    this.#clock = clock
    this.#scripts = new ScriptRunner(options, needs)
    this.#ttlMsMax = ttlMsMax
  }

  /** Asks for the lock, with a token that is not lower than `tokenMin`, and near the `proposal`. */
  ask(claim: LockClaim, asking: Asking, tokenMin = 0, proposal = 0): Promise<Vote> {
    const values = [codeOf[asking], this.#ttlMsMax, tokenMin, proposal]
    /** Forgets the question. Returns whether it was the holder's last one. */
    const settled = (): boolean =>
      this.#voting.get(claim.holder) === voting && this.#voting.delete(claim.holder)
    const voting: Promise<Vote> = this.#run('ask', claim, values).then(
      ([said, number, place, , quarantineMs]): Vote => {
        if (!settled()) return { is: 'outdated' }
        return said === 'granted'
          ? { is: 'granted', token: Number(number) }
          : {
              is: 'taken',
              againMs: Math.max(1, Number(number)),
              place: Number(place),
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
   * Gives back the lock if it still has this token, and waits at this place if it is not 0. Resolves
   * with whether the holder would get the lock now.
   */
  async stepBack(claim: LockClaim, token: number, place: number): Promise<boolean> {
    const values = [place, this.#ttlMsMax, token]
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
    // The holder has not waited for this vote, and its release may have overtaken the question.
    await voting.catch(() => undefined)
    return await this.leave(claim)
  }

  listen(client: string, woken: (holder: string) => void): Promise<void> {
    return this.#scripts.listen(client, woken)
  }

  /** Resolves with the holder for whom this master votes, or with none. */
  async holders(resource: string): Promise<readonly NamedHolder[]> {
    const holder = await this.#counted(() => this.#scripts.holderOf(resource))
    return holder === undefined ? [] : [holder]
  }

  close(): Promise<void> {
    return this.#scripts.close()
  }

  #run(...question: Parameters<ScriptRunner['run']>): Promise<readonly string[]> {
    return this.#counted(() => this.#scripts.run(...question))
  }

  async #counted<Answer>(ask: () => Promise<Answer>): Promise<Answer> {
    if (this.#open === 0) this.#heardAtMs = this.#clock.elapsed()
    if (this.#open >= openMax && this.#clock.elapsed() - this.#heardAtMs > hangsAfterMs) {
      throw new Error(`the master leaves ${this.#open} requests unanswered`)
    }
    this.#open++
    try {
      const answer = await ask()
      this.isSilent = false
      this.#heardAtMs = this.#clock.elapsed()
      return answer
    } finally {
      this.#open--
    }
  }
}

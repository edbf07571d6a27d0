import type { Milliseconds } from '@lockstep/process'
import type { LockClaim } from '../../lock-store.ts'
import type { Holder } from '../../locks.ts'
import type { RedisConnection } from '../redis-connection.ts'
import { ScriptRunner, type ScriptRunnerOptions } from '../script-runner.ts'

/** What one master says to somebody who asks for a lock. */
export type Vote =
  | { readonly is: 'granted'; readonly token: number }
  | { readonly is: 'taken'; readonly againMs: Milliseconds; readonly place: number }

/** How somebody asks a master: once, as one who waits, or as the holder whom other masters know. */
export type Asking = 'once' | 'waiting' | 'holding'

const codeOf: Readonly<Record<Asking, number>> = { once: 0, waiting: 1, holding: 2 }

/** The most questions that a master may leave open. A master that hangs must not fill the memory. */
const openMax = 1_000

/** One of the independent Redis servers of Redlock. */
export class Master {
  readonly #redis: RedisConnection
  readonly #scripts: ScriptRunner
  readonly #ttlMsMax: Milliseconds
  #open = 0
  /** Whether this master did not answer in time. Others wait for it no more until it answers. */
  isSilent = false

  constructor(options: ScriptRunnerOptions, ttlMsMax: Milliseconds) {
    this.#redis = options.redis
    this.#scripts = new ScriptRunner(options, 'redlock')
    this.#ttlMsMax = ttlMsMax
  }

  /** Asks for the lock, with a token that is not lower than `tokenMin`. */
  async ask(claim: LockClaim, asking: Asking, tokenMin = 0): Promise<Vote> {
    const values = [codeOf[asking], this.#ttlMsMax, tokenMin]
    const [said, number, place] = await this.#run('ask', claim, values)
    return said === 'granted'
      ? { is: 'granted', token: Number(number) }
      : { is: 'taken', againMs: Math.max(1, Number(number)), place: Number(place) }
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
    const [wasOurs] = await this.#run('leave', claim)
    return wasOurs === '1'
  }

  listen(client: string, woken: (holder: string) => void): Promise<void> {
    return this.#scripts.listen(client, woken)
  }

  /** Resolves with the holder for whom this master votes, or with none. */
  async holders(resource: string): Promise<readonly Holder[]> {
    const holder = await this.#counted(() => this.#scripts.holderOf(resource))
    return holder === undefined ? [] : [holder]
  }

  close(): Promise<void> {
    return this.#redis.close()
  }

  #run(...question: Parameters<ScriptRunner['run']>): Promise<readonly string[]> {
    return this.#counted(() => this.#scripts.run(...question))
  }

  async #counted<Answer>(ask: () => Promise<Answer>): Promise<Answer> {
    if (this.#open >= openMax) throw new Error(`the master leaves ${openMax} questions open`)
    this.#open++
    try {
      const answer = await ask()
      this.isSilent = false
      return answer
    } finally {
      this.#open--
    }
  }
}

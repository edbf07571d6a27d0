import type { Milliseconds } from '@lockstep/process'
import type { LockClaim } from '../../lock-store.ts'
import { type NamedHolder, ScriptRunner, type ScriptRunnerOptions } from '../script-runner.ts'

/** What one master says to somebody who asks for a lock. */
export type Vote =
  | { readonly is: 'granted'; readonly token: number }
  | { readonly is: 'taken'; readonly againMs: Milliseconds; readonly place: number }
  /** The holder has asked again meanwhile. */
  | { readonly is: 'outdated' }

/** How somebody asks a master: once, as one who waits, or as the holder whom other masters know. */
export type Asking = 'once' | 'waiting' | 'holding'

const codeOf: Readonly<Record<Asking, number>> = { once: 0, waiting: 1, holding: 2 }

/** The most questions that a master may leave open. A master that hangs must not fill the memory. */
const openMax = 1_000

/** One of the independent Redis servers of Redlock. */
export class Master {
  readonly #scripts: ScriptRunner
  readonly #ttlMsMax: Milliseconds
  /** The last vote of each holder, while it is on its way. */
  readonly #voting = new Map<string, Promise<Vote>>()
  #open = 0
  /** Whether this master did not answer in time. Others wait for it no more until it answers. */
  isSilent = false

  constructor(options: ScriptRunnerOptions, ttlMsMax: Milliseconds) {
    this.#scripts = new ScriptRunner(options, 'redlock')
    this.#ttlMsMax = ttlMsMax
  }

  /** Asks for the lock, with a token that is not lower than `tokenMin`, and near the `proposal`. */
  ask(claim: LockClaim, asking: Asking, tokenMin = 0, proposal = 0): Promise<Vote> {
    const values = [codeOf[asking], this.#ttlMsMax, tokenMin, proposal]
    /** Forgets the question. Returns whether it was the holder's last one. */
    const settled = (): boolean =>
      this.#voting.get(claim.holder) === voting && this.#voting.delete(claim.holder)
    const voting: Promise<Vote> = this.#run('ask', claim, values).then(
      ([said, number, place]): Vote => {
        if (!settled()) return { is: 'outdated' }
        return said === 'granted'
          ? { is: 'granted', token: Number(number) }
          : { is: 'taken', againMs: Math.max(1, Number(number)), place: Number(place) }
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
    if (this.#open >= openMax) throw new Error(`the master leaves ${openMax} requests unanswered`)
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

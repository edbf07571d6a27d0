/**
 * Redlock: a lock belongs to the client to which a majority of independent Redis servers grants it.
 *
 * The algorithm is Antirez's, https://redis.io/docs/latest/develop/clients/patterns/distributed-locks. Three
 * things are stricter:
 *
 * - Waiters are queued, and all masters agree on the order. So split votes need no random retries.
 * - A lock has a fencing token that rises from holder to holder, see `agreedToken`.
 * - A master that is new or has restarted grants no lock until all old ones have expired. The script enforces
 *   this.
 *
 * `StoredLocks` subtracts the acquisition time from the lock's validity.
 */
import type { RedisClient } from '@lockstep/drivers'
import { type InterruptibleClock, type Milliseconds, systemClock } from '@lockstep/process'
import { option } from '@lockstep/process/async'
import { majority } from '@lockstep/process/replication'
import { ttlRule } from '../../core/claim.ts'
import { isOutage, LockError, storeFailure } from '../../core/lock-error.ts'
import {
  clientOf,
  type LockAnswer,
  type LockClaim,
  type LockStore,
  type Quarantine,
} from '../../core/lock-store.ts'
import type { Holder } from '../../core/locks.ts'
import { anyDuration, checkLockOptions } from '../../core/options.ts'
import type { ScriptRunnerOptions } from '../script-runner.ts'
import { type RequestMode, Master, type Vote } from './master.ts'
import { broadcast, type MasterRequest, responseCount, type RoundTimeout } from './round.ts'
import { agreedToken, proposedToken } from './rules.ts'

/** The options of locks by Redlock. */
export interface RedlockStoreOptions extends Omit<ScriptRunnerOptions, 'redis'> {
  /** Independent Redis servers, each of which takes writes. Usually 3 or 5. */
  readonly masters: readonly RedisClient[]
  /** The timeout for one master's response. 50 ms by default. */
  readonly masterAnswerMs?: Milliseconds
  /**
   * The longest time to live of any lock. A master that is new or has restarted grants no lock for this time.
   * All clients must use the same value. 10 s by default.
   */
  readonly ttlMsMax?: Milliseconds
  /** Default: the system clock. */
  readonly clock?: InterruptibleClock
}

/** Keeps locks in several independent Redis servers, of which a minority may fail. */
export class RedlockStore implements LockStore {
  readonly #masters: readonly Master[]
  readonly #majority: number
  readonly #timeout: RoundTimeout
  readonly #ttlMsMax: Milliseconds

  constructor(options: RedlockStoreOptions) {
    checkLockOptions(options, {
      masters: option.required(option.list),
      prefix: option.text,
      checksServer: option.flag,
      masterAnswerMs: anyDuration,
      ttlMsMax: ttlRule,
      clock: option.having('wall', 'sleep'),
    })
    const { masters, ttlMsMax = 10_000, clock = systemClock } = options
    this.#masters = masters.map((redis) => new Master({ ...options, redis }, ttlMsMax, clock))
    this.#majority = majority(masters.length)
    this.#timeout = { clock, timeoutMs: options.masterAnswerMs ?? 50 }
    this.#ttlMsMax = ttlMsMax
  }

  async ask(claim: LockClaim, waits: boolean): Promise<LockAnswer> {
    this.#check(claim)
    const round = await this.#vote(claim, waits ? 'waiting' : 'once')
    const tokens = tokensOf(round)
    if (tokens.length < this.#majority) return this.#releaseVotes(claim, waits, round)
    const { token, isKnown } = agreedToken(tokens, this.#masters.length)
    if (isKnown) return { is: 'granted', token }
    // Too few masters know this token, so a later holder could get a lower one.
    const again = await this.#vote(claim, waits ? 'waiting' : 'once', token)
    if (tokensOf(again).length >= this.#majority) return { is: 'granted', token }
    return this.#releaseVotes(claim, waits, again)
  }

  async extend(claim: LockClaim): Promise<boolean> {
    const round = await this.#broadcast((master) => master.extend(claim))
    const isOurs = this.#agreed(round)
    for (const { master, response } of round) {
      // Restore the lock on a restarted master, so that it survives a rolling restart.
      if (isOurs && response === false) void master.vote(claim, 'holding').catch(() => undefined)
    }
    return isOurs
  }

  async leave(claim: LockClaim): Promise<boolean> {
    return this.#agreed(await this.#broadcast((master) => master.leave(claim), this.#hasMajority))
  }

  /** A majority is enough: it shares a master with the majority that had the lock before. */
  listen(client: string, onWake: (holder: string) => void): Promise<void> {
    return new Promise((resolve, reject) => {
      let open = this.#masters.length
      let listening = 0
      const ended = (error?: unknown): void => {
        open--
        if (error === undefined) listening++
        if (listening >= this.#majority) resolve()
        else if (listening + open < this.#majority) reject(error)
      }
      for (const master of this.#masters) master.listen(client, onWake).then(() => ended(), ended)
    })
  }

  /** No master knows the token that the holder chose. So the token here can differ from it. */
  async holderOf(resource: string): Promise<Holder | undefined> {
    const round = await this.#broadcast((master) => master.holders(resource))
    const votes = round.flatMap(({ response = [] }) => response)
    for (const { holder } of votes) {
      const tokens = votes.filter((vote) => vote.holder === holder).map(({ token }) => token)
      if (tokens.length >= this.#majority)
        return { client: clientOf(holder), token: agreedToken(tokens, round.length).token }
    }
    if (responseCount(round) < this.#majority) throw this.#unavailable(round)
    return undefined
  }

  async close(): Promise<void> {
    await Promise.all(this.#masters.map((master) => master.close()))
  }

  #check({ holdersMax, ttlMs }: LockClaim): void {
    if (holdersMax !== 1) {
      // With 2 votes of 3, three holders could each have a semaphore of 2.
      throw new LockError('invalid-option', 'Redlock cannot share locks: leave out holdersMax')
    }
    if (ttlMs <= this.#ttlMsMax) return
    const text = `ttlMs must be at most the ttlMsMax of Redlock, ${this.#ttlMsMax}, not ${ttlMs}`
    throw new LockError('invalid-option', text)
  }

  #vote(
    claim: LockClaim,
    mode: RequestMode,
    tokenMin = 0,
  ): Promise<readonly MasterRequest<Vote>[]> {
    const proposal = proposedToken(this.#timeout.clock.wall())
    return this.#broadcast(
      (master) => master.vote(claim, mode, tokenMin, proposal),
      this.#isGranted,
    )
  }

  readonly #isGranted = (round: readonly MasterRequest<Vote>[]): boolean => {
    const tokens = tokensOf(round)
    return tokens.length >= this.#majority && agreedToken(tokens, round.length).isKnown
  }

  readonly #hasMajority = (round: readonly MasterRequest<boolean>[]): boolean =>
    yesIn(round) >= this.#majority

  /** Releases minority votes, which would block others, and queues the holder at one position on all masters. */
  async #releaseVotes(
    claim: LockClaim,
    waits: boolean,
    round: readonly MasterRequest<Vote>[],
  ): Promise<LockAnswer> {
    const votes = round.flatMap(({ response = [] }) => response)
    const isDecided = votes.length >= this.#majority
    const taken = votes.filter((vote) => vote.is === 'taken')
    const againMs = Math.min(claim.ttlMs, ...taken.map((vote) => vote.againMs))
    const positions = new Set(taken.map((vote) => vote.position))
    const position = waits && isDecided ? Math.max(1, ...positions) : 0
    const pendingOf = new Map(round.map(({ master, pending }) => [master, pending]))
    const stepBack = async (master: Master): Promise<boolean> => {
      // A vote can also come too late to count.
      const vote = await pendingOf.get(master)
      // The newer request may have run first, and its vote may count for a lock by now.
      if (vote?.is === 'outdated') return false
      return master.stepBack(claim, vote?.is === 'granted' ? vote.token : 0, position)
    }
    if (!isDecided) {
      // The caller may keep retrying, and must not block the masters that it reaches.
      for (const { master } of round) void stepBack(master).catch(() => false)
      throw this.#unavailable(round)
    }
    const quarantine = this.#quarantineIn(taken)
    if (taken.length === votes.length && positions.size === 1) {
      const late = round.filter(({ response }) => response === undefined)
      for (const { master } of late) void stepBack(master).catch(() => false)
      return { is: 'taken', againMs, ...quarantine }
    }
    const next = (await this.#broadcast(stepBack)).filter(({ response }) => response === true)
    return { is: 'taken', againMs: next.length >= this.#majority ? 1 : againMs, ...quarantine }
  }

  /** The remaining quarantine, if too few masters can vote. */
  #quarantineIn(votes: readonly { readonly quarantineMs: Milliseconds }[]): {
    readonly quarantine?: Quarantine
  } {
    const longestFirst = votes.map((vote) => vote.quarantineMs).toSorted((a, b) => b - a)
    const leftMs = longestFirst[this.#masters.length - this.#majority] ?? 0
    if (leftMs === 0) return {}
    const text = `too many masters of Redlock are new or have restarted, and grant no lock for another ${leftMs} ms`
    return { quarantine: { leftMs, text } }
  }

  /** Whether a majority said yes. Throws if the masters that did not respond could decide it. */
  #agreed(round: readonly MasterRequest<boolean>[]): boolean {
    const yes = yesIn(round)
    if (yes >= this.#majority) return true
    const silent = round.length - responseCount(round)
    if (yes + silent < this.#majority) return false
    throw this.#unavailable(round)
  }

  /** If permanent failures rule out a majority, their error is the most useful one. */
  #unavailable(round: readonly MasterRequest<unknown>[]): LockError {
    const failures = round.flatMap(({ failure }) =>
      failure === undefined ? [] : [storeFailure('a master failed', failure)],
    )
    const refusals = failures.filter((failure) => !isOutage(failure))
    const text = `only ${responseCount(round)} of ${round.length} masters answered, and ${this.#majority} must`
    return (
      refusals[round.length - this.#majority] ??
      new LockError('unavailable', text, { cause: failures[0] })
    )
  }

  #broadcast<Result>(
    request: (master: Master) => Promise<Result>,
    isEnough?: (round: readonly MasterRequest<Result>[]) => boolean,
  ): Promise<readonly MasterRequest<Result>[]> {
    return broadcast(this.#masters, request, this.#timeout, isEnough)
  }
}

function yesIn(round: readonly MasterRequest<boolean>[]): number {
  return round.reduce((yes, { response }) => (response === true ? yes + 1 : yes), 0)
}

function tokensOf(round: readonly MasterRequest<Vote>[]): readonly number[] {
  const tokens: number[] = []
  for (const { response } of round) if (response?.is === 'granted') tokens.push(response.token)
  return tokens
}

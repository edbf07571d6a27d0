import type { Milliseconds } from '@lockstep/process'
import type { Session } from './command.ts'
import type { SessionLimits } from './limits.ts'
import type { LogIndex } from './term.ts'
import { emptyTree, pairsOf, type Tree, TreeMap } from './tree.ts'

/** The result of a command that was applied. */
export interface Recorded {
  readonly seq: number
  readonly value: unknown
  /** About how many bytes the value takes, if these are many. */
  readonly bytes?: number
}

/** Results of fewer bytes do not count. A window of them fits into a message. */
const largeBytes = 1024

/** The result of a command as a session keeps it. `bytes` says how large the result is. */
export function recordedOf(seq: number, value: unknown, bytes: number): Recorded {
  return bytes < largeBytes ? { seq, value } : { seq, value, bytes }
}

/** The state of a session. */
export interface Uses {
  /** The client has the answers of all commands up to this one, so their results are not kept. */
  readonly received: number
  /** The results of the later commands that were applied, in ascending order. */
  readonly results: readonly Recorded[]
  /** Grows with every use of any session. */
  readonly used: number
  /** When the session was used last, by the time of the log. */
  readonly at: Milliseconds
}

/** A session that no saved table holds, which may be changed in place. */
interface OwnUses {
  received: number
  results: Recorded[]
  used: number
  at: Milliseconds
}

/** All sessions as plain data. */
export interface SessionTable {
  readonly uses: Tree<LogIndex, Uses>
  /**
   * Each session once, by its last use or an earlier one. The search for the oldest corrects that.
   */
  readonly byUse: Tree<number, LogIndex>
}

/** Makes a table of sessions that arrive one by one, as they do from another node. */
export function tableOf(
  sessions: Iterable<{ readonly session: LogIndex; readonly uses: Uses }>,
): SessionTable {
  const uses = new TreeMap<LogIndex, Uses>()
  const byUse = new TreeMap<number, LogIndex>()
  for (const one of sessions) {
    uses.set(one.session, one.uses)
    byUse.set(one.uses.used, one.session)
  }
  return { uses: uses.save(), byUse: byUse.save() }
}

/** A table without sessions. */
export const noSessions: SessionTable = { uses: emptyTree, byUse: emptyTree }

/**
 * The sessions of the clients, replicated beside the machine. They keep a retried command from
 * being applied twice (thesis §6.3).
 *
 * The name of a session is the index of the entry that opened it, so no name ever returns. A late
 * copy of a request finds that its session is gone, and is refused.
 *
 * A client may have several open commands, and they may be applied in any order. So a session
 * keeps its results until the client says that it has them.
 *
 * A session ends when it was idle for too long. When there are too many, the one that was idle
 * longest ends. Both go by the time and the order of the log, so every node agrees.
 */
export class Sessions {
  readonly #uses: TreeMap<LogIndex, Uses> = new TreeMap()
  readonly #byUse: TreeMap<number, LogIndex> = new TreeMap()
  #limits: SessionLimits
  /** The sessions that changed since the table was saved last. */
  #own = new Map<LogIndex, OwnUses>()
  /** The newest use of any session; 0 without sessions. */
  #lastUsed = 0
  /** No session expires before this time. */
  #expiresFrom: Milliseconds = 0
  #endedUse: Milliseconds = 0

  constructor(limits: SessionLimits) {
    this.#limits = limits
  }

  get size(): number {
    return this.#uses.size
  }

  /**
   * No session that has ended was used after this time. It is this node's own estimate, and no part of
   * the replicated state.
   */
  get endedUse(): Milliseconds {
    return this.#endedUse
  }

  /** Goes on under other limits. */
  useLimits(limits: SessionLimits): void {
    this.#limits = limits
    this.#expiresFrom = 0
  }

  /** Ends the sessions that were idle longest, until no more are left than the limits allow. */
  trim(): void {
    for (let excess = this.size - this.#limits.sessionsMax; excess > 0; excess--) this.#endOldest()
  }

  /** The sessions as they are now, to look at. Later changes show in it. */
  get table(): SessionTable {
    return { uses: this.#uses.root, byUse: this.#byUse.root }
  }

  /** The sessions as they are now. What is returned never changes. */
  save(): SessionTable {
    this.#own = new Map()
    return { uses: this.#uses.save(), byUse: this.#byUse.save() }
  }

  /** Goes on from sessions that were saved at this time of the log. */
  restore({ uses, byUse }: SessionTable, now: Milliseconds = 0): void {
    this.#own = new Map()
    this.#uses.restore(uses)
    this.#byUse.restore(byUse)
    this.#lastUsed = 0
    this.#endedUse = now
    for (const [, { used, at }] of pairsOf(uses)) {
      this.#lastUsed = Math.max(this.#lastUsed, used)
      // Sessions end in the order of their last uses.
      this.#endedUse = Math.min(this.#endedUse, at)
    }
    this.#expiresFrom = 0
  }

  /** Opens a session, and ends the oldest one if there are too many. */
  open(session: LogIndex, now: Milliseconds): void {
    this.#use(session, now)
    this.#expiresFrom = Math.min(this.#expiresFrom, now + this.#limits.sessionTimeoutMs)
    if (this.size > this.#limits.sessionsMax) this.#endOldest()
  }

  /** Ends the sessions that were idle for too long. Returns how many. */
  expire(now: Milliseconds): number {
    let expired = 0
    while (this.#expiresFrom <= now) {
      const oldest = this.#oldest()
      const at = oldest === undefined ? undefined : this.#uses.get(oldest)?.at
      this.#expiresFrom = at === undefined ? Infinity : at + this.#limits.sessionTimeoutMs
      if (oldest === undefined || this.#expiresFrom > now) break
      this.#forget(oldest)
      expired++
    }
    return expired
  }

  /** The state of a session; `undefined` if there is no such session. */
  get(session: LogIndex): Uses | undefined {
    return this.#own.get(session) ?? this.#uses.get(session)
  }

  /** Whether a session would keep too many results if this command were applied. */
  isFull(uses: Uses, { seq, received }: Session): boolean {
    const { sessionWindow, sessionBytesMax } = this.#limits
    if (seq > Math.max(received, uses.received) + sessionWindow) return true
    let kept = 0
    for (const { seq: of, bytes = 0 } of uses.results) if (of > received) kept += bytes
    return kept >= sessionBytesMax
  }

  /** Keeps the result of a command of an open session. `bytes` says how large the result is. */
  record(
    { client, seq, received }: Session,
    value: unknown,
    now: Milliseconds,
    bytes: number = 0,
  ): void {
    const uses = this.#use(client, now)
    const { results } = uses
    uses.received = Math.max(uses.received, received)
    let kept = 0
    for (const result of results) {
      if (result.seq > uses.received && result.seq !== seq) results[kept++] = result
    }
    let at = kept
    while (at > 0 && (results[at - 1] as Recorded).seq > seq) {
      results[at] = results[at - 1] as Recorded
      at--
    }
    results[at] = recordedOf(seq, value, bytes)
    results.length = kept + 1
  }

  #use(session: LogIndex, now: Milliseconds): OwnUses {
    const used = ++this.#lastUsed
    const own = this.#own.get(session)
    if (own !== undefined) {
      own.used = used
      own.at = now
      return own
    }
    const before = this.#uses.get(session)
    if (before === undefined) this.#byUse.set(used, session)
    const { received = 0, results = [] } = before ?? {}
    const uses: OwnUses = { received, results: [...results], used, at: now }
    this.#uses.set(session, uses)
    this.#own.set(session, uses)
    return uses
  }

  /**
   * The session that was idle longest. On the way, sessions that were used since move to their new
   * place.
   */
  #oldest(): LogIndex | undefined {
    for (;;) {
      const { least } = this.#byUse
      const session = least === undefined ? undefined : this.#byUse.get(least)
      if (least === undefined || session === undefined) return undefined
      const used = this.#uses.get(session)?.used
      if (used === least) return session
      this.#byUse.delete(least)
      if (used !== undefined) this.#byUse.set(used, session)
    }
  }

  #endOldest(): void {
    const oldest = this.#oldest()
    if (oldest !== undefined) this.#forget(oldest)
  }

  #forget(session: LogIndex): void {
    const uses = this.#uses.get(session)
    if (uses === undefined) return
    this.#endedUse = Math.max(this.#endedUse, uses.at)
    this.#uses.delete(session)
    this.#byUse.delete(uses.used)
    this.#own.delete(session)
    if (this.size === 0) this.#lastUsed = 0
  }
}

/** The result of a command; `undefined` if it was not applied, or its result is no longer kept. */
export function resultOf({ results }: Uses, seq: number): Recorded | undefined {
  for (let i = results.length - 1; i >= 0; i--) {
    const result = results[i] as Recorded
    if (result.seq === seq) return result
    if (result.seq < seq) return undefined
  }
  return undefined
}

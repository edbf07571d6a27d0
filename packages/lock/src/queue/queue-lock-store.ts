/**
 * Locks as queues in a coordination service, such as ZooKeeper or etcd.
 *
 * A caller that wants the lock adds an entry at the end of the queue. The owner of the first entry has the
 * lock. Every other caller watches its predecessor. So a release wakes one caller, with no thundering herd
 * ('Recipes and Solutions' in the documentation of ZooKeeper).
 *
 * If all of a caller's predecessors hold the lock and leave capacity, the caller has it too. So the same
 * queue implements semaphores and read-write locks.
 */
import { assert, Cancellation, throwIfAborted } from '@lockstep/process'
import { KeyedSemaphore } from '@lockstep/process/internal'
import { closedError } from '../core/lock-error.ts'
import { clientOf, type LockAnswer, type LockClaim, type LockStore } from '../core/lock-store.ts'
import type { Holder } from '../core/locks.ts'
import { coalesce } from './coalesce.ts'
import {
  noWatch,
  type OpenQueueSession,
  type QueueEntry,
  type QueueSession,
} from './queue-session.ts'
import { blockersOf, capacityOf } from './capacity.ts'
import { OrphanedEntries } from './orphaned-entries.ts'

/** A session, with one coalesced keep-alive for all its locks. */
interface SharedSession {
  readonly session: QueueSession
  readonly keepAlive: () => Promise<boolean>
  readonly orphans: OrphanedEntries
}

/** The client-side state of one holder's queue entry. */
interface Contender extends SharedSession {
  /** Unknown until the queue has been listed. */
  entry: QueueEntry | undefined
  hasLock: boolean
  /** Cancels the watch on the predecessors. `undefined` while nothing is watched. */
  watch: Cancellation | undefined
  /** The watched entries, with their last seen values. */
  watched: readonly (readonly [QueueEntry, string | undefined])[]
}

/** A waiter rechecks its entry after this fraction of the session timeout. */
const recheckAfter = 1 / 3

/** The number of sessions that a caller tries, because one can expire just before its use. */
const sessionsMax = 3
const sessionsExpiredMessage = `${sessionsMax} sessions ended as soon as they had begun`

/** Keeps locks in the queues of a coordination service. */
export class QueueLockStore implements LockStore {
  readonly hasSessions = true
  readonly #open: OpenQueueSession
  readonly #closing = new Cancellation()
  #shared: Promise<SharedSession> | undefined
  readonly #contenders = new Map<string, Contender>()
  /** Serializes each holder's requests. Otherwise `leave` could look for an entry before it exists. */
  readonly #byHolder = new KeyedSemaphore()
  #onWake: (holder: string) => void = () => undefined

  constructor(open: OpenQueueSession) {
    this.#open = open
  }

  ask(claim: LockClaim, waits: boolean): Promise<LockAnswer> {
    return this.#byHolder.run(claim.holder, async () => {
      for (let left = sessionsMax; left > 0; left--) {
        const contender = this.#contenders.get(claim.holder) ?? (await this.#enter(claim))
        // The caller measures its lease from this request, so renew the session first.
        const response = (await contender.keepAlive())
          ? await this.#checkQueue(claim, contender, waits)
          : undefined
        if (response !== undefined) return response
        contender.watch?.cancel()
        this.#contenders.delete(claim.holder)
      }
      throw new Error(sessionsExpiredMessage)
    })
  }

  async extend({ holder }: LockClaim): Promise<boolean> {
    const contender = this.#contenders.get(holder)
    if (contender === undefined) return false
    const isOurs = (await contender.keepAlive()) && (await entryExists(contender))
    if (!isOurs && this.#contenders.get(holder) === contender) this.#contenders.delete(holder)
    return isOurs
  }

  leave(claim: LockClaim): Promise<boolean> {
    return this.#byHolder.run(claim.holder, async () => {
      const contender = this.#contenders.get(claim.holder)
      if (contender === undefined) return false
      contender.watch?.cancel()
      const wasThere = await removeEntry(claim, contender)
      this.#contenders.delete(claim.holder)
      return wasThere && contender.hasLock
    })
  }

  async holderOf(resource: string): Promise<Holder | undefined> {
    for (let left = sessionsMax; left > 0; left--) {
      const { session } = await (this.#shared ?? this.#openSession())
      const [first] = await session.entries(resource)
      const token = first && (await session.tokenOf(first))
      if (first !== undefined && token !== undefined)
        return { client: clientOf(first.holder), token }
      // A session that only reads is never renewed, and once expired it sees no entries.
      if (!session.ended.aborted) return undefined
    }
    throw new Error(sessionsExpiredMessage)
  }

  async listen(_client: string, onWake: (holder: string) => void): Promise<void> {
    this.#onWake = onWake
  }

  async close(): Promise<void> {
    this.#closing.cancel(closedError())
    const shared = await this.#shared?.catch(() => undefined)
    await shared?.session.close()
  }

  /** Appends an entry, even for a try. A read could not prove that the lock is taken: the server can be stale. */
  async #enter(claim: LockClaim): Promise<Contender> {
    const { resource, holder } = claim
    for (let left = sessionsMax; left > 0; left--) {
      const shared = await (this.#shared ?? this.#openSession())
      const { session } = shared
      const contender: Contender = {
        ...shared,
        entry: undefined,
        hasLock: false,
        watch: undefined,
        watched: [],
      }
      // Recorded before the response, so that `leave` finds the entry even if the response is lost.
      this.#contenders.set(holder, contender)
      try {
        if (await session.enter(resource, claim)) return contender
      } catch (error) {
        shared.orphans.track(claim)
        throw error
      }
    }
    throw new Error(sessionsExpiredMessage)
  }

  /** Checks a holder's predecessors, and takes the lock if it has capacity. `undefined` if its entry is gone. */
  async #checkQueue(
    claim: LockClaim,
    contender: Contender,
    waits: boolean,
  ): Promise<LockAnswer | undefined> {
    const { session } = contender
    if (contender.watch?.aborted === false && (await isUnchanged(contender)))
      return taken(contender)
    for (;;) {
      const entries = await session.entries(claim.resource)
      const index = entries.findIndex(({ id, holder }) =>
        contender.entry === undefined ? holder === claim.holder : id === contender.entry.id,
      )
      const own = entries[index]
      if (own === undefined) return undefined
      contender.entry = own
      const shared = await (index === 0
        ? session.tokenOf(own)
        : this.#join(contender, entries.slice(0, index + 1), waits))
      if (shared === undefined) return undefined
      if (shared === 'again') continue
      if (shared !== 'wait') return take(contender, own, shared)
      if (waits) return taken(contender)
      contender.watch?.cancel()
      await session.remove(own)
      this.#contenders.delete(claim.holder)
      return taken(contender)
    }
  }

  /**
   * Tries to share the lock with all predecessors. Resolves with their token, with 'wait' if there is no
   * capacity, or with 'again' if one of them has just left.
   *
   * A holder that allows sharing marks its entry by writing the token into it. So if the direct predecessor
   * has a mark, all predecessors hold the lock.
   */
  async #join(
    contender: Contender,
    upToOwn: readonly QueueEntry[],
    waits: boolean,
  ): Promise<number | 'wait' | 'again'> {
    const before = upToOwn.slice(0, -1)
    assert(before.length > 0, 'the first entry of a queue joins nobody')
    const capacity = capacityOf(upToOwn)
    const marks = await this.#watch(contender, before.slice(-1), waits)
    if (marks === undefined) return 'again'
    if (marks[0] === '') return 'wait'
    if (before.length < capacity) {
      contender.watch?.cancel()
      return Number(marks[0])
    }
    return (await this.#watch(contender, blockersOf(before, capacity), waits)) === undefined
      ? 'again'
      : 'wait'
  }

  /** Wakes a waiter when one of these entries changes. Resolves with their marks, or `undefined` if one is gone. */
  async #watch(
    contender: Contender,
    entries: readonly QueueEntry[],
    waits: boolean,
  ): Promise<readonly string[] | undefined> {
    contender.watch?.cancel()
    const watch = new Cancellation()
    contender.watch = watch
    const changed = (): void => {
      if (watch.aborted) return
      watch.cancel()
      contender.watch = undefined
      if (contender.entry !== undefined) this.#onWake(contender.entry.holder)
    }
    if (!waits) watch.cancel()
    // If a watch fails, the next check finds an entry without a mark, and watches again.
    contender.watched = entries.map((entry) => [entry, undefined])
    const marks = await Promise.all(
      entries.map((entry) => contender.session.watch(entry, changed, watch.signal)),
    )
    contender.watched = entries.map((entry, at) => [entry, marks[at]])
    return marks.every((mark) => mark !== undefined) ? marks : undefined
  }

  #openSession(): Promise<SharedSession> {
    throwIfAborted(this.#closing)
    const opening = this.#open(this.#closing.signal).then((session) => {
      session.ended.addEventListener('abort', () => {
        forget()
        this.#dropEntriesOf(session)
      })
      const orphans = new OrphanedEntries((claim) => this.#removeOrphans(session, claim))
      const keepAlive = (): Promise<boolean> => {
        orphans.sweep()
        return session.keepAlive()
      }
      return { session, keepAlive: coalesce(keepAlive), orphans }
    })
    const forget = (): void => {
      if (this.#shared === opening) this.#shared = undefined
    }
    opening.catch(forget)
    assert(this.#shared === undefined, 'a client has one session at a time')
    this.#shared = opening
    return opening
  }

  /** Removes a holder's entries other than its known one. */
  #removeOrphans(session: QueueSession, { resource, holder }: LockClaim): Promise<void> {
    return this.#byHolder.run(holder, async () => {
      const contender = this.#contenders.get(holder)
      // Its next check or its `leave` takes the first entry that it finds.
      if (contender !== undefined && contender.entry === undefined) return
      for (const entry of await session.entries(resource)) {
        if (entry.holder === holder && entry.id !== contender?.entry?.id)
          await session.remove(entry)
      }
    })
  }

  /** All entries of an ended session are gone, so its waiters are woken to start over. */
  #dropEntriesOf(session: QueueSession): void {
    for (const [holder, contender] of this.#contenders) {
      if (contender.session !== session) continue
      contender.watch?.cancel()
      this.#contenders.delete(holder)
      this.#onWake(holder)
    }
  }
}

/** Takes the lock, and publishes the token to those that may share it. */
async function take(contender: Contender, own: QueueEntry, token: number): Promise<LockAnswer> {
  const { session } = contender
  if (own.holdersMax > 1) await session.mark(own, String(token))
  contender.hasLock = true
  return { is: 'granted', token, session }
}

async function entryExists({ session, entry }: Contender): Promise<boolean> {
  return entry !== undefined && (await session.tokenOf(entry)) !== undefined
}

/** A notification can get lost, as when a proxy drops an idle connection. So a waiter also reads what it watches. */
async function isUnchanged(contender: Contender): Promise<boolean> {
  const sameMarks = contender.watched.map(
    async ([entry, mark]) =>
      mark !== undefined &&
      mark === (await contender.session.watch(entry, () => undefined, noWatch.signal)),
  )
  return (await Promise.all([entryExists(contender), ...sameMarks])).every(Boolean)
}

function taken({ session }: Contender): LockAnswer {
  return { is: 'taken', againMs: session.ttlMs * recheckAfter }
}

/** Removes a holder's entry, even if the response to its creation was lost. */
async function removeEntry(
  { resource, holder }: LockClaim,
  contender: Contender,
): Promise<boolean> {
  const { session, keepAlive, entry } = contender
  if (entry !== undefined) return session.remove(entry)
  // The responding server may lag behind the one that created the entry.
  if (!(await keepAlive())) return false
  const own = (await session.entries(resource)).find((one) => one.holder === holder)
  return own !== undefined && session.remove(own)
}

import type { AbortSignal, Milliseconds } from '@lockstep/process'
import type { Holder } from './locks.ts'

/** A lock, and the holder that wants it or has it. */
export interface LockClaim {
  readonly resource: string
  /**
   * The unique ID of one acquisition, such as `client/9f86d081884c7d65-7`. The part before the last slash
   * names the client that is notified when it is this holder's turn.
   */
  readonly holder: string
  readonly ttlMs: Milliseconds
  /** The maximum number of holders that may have the lock together: an integer, or `Infinity`. */
  readonly holdersMax: number
}

/** A client's session with its store. When it ends, the store frees all its locks. */
export interface LockSession {
  /** The session timeout. */
  readonly ttlMs: Milliseconds
  /** Aborted when the client learns that the session has ended. */
  readonly ended: AbortSignal
}

/** A store's response to a lock request. */
export type LockAnswer =
  | {
      readonly is: 'granted'
      readonly token: number
      /** The session to which the lock belongs. Its timeout replaces the claim's `ttlMs`. */
      readonly session?: LockSession
    }
  | {
      readonly is: 'taken'
      /** When to retry: after this time the response can change without a notification. */
      readonly againMs: Milliseconds
      /** Identifies the expiry of the waiter's queue entry, in a store that hands locks over. */
      readonly stamp?: string
      /** Set if the store grants no lock at all for some time, whoever holds this one. */
      readonly quarantine?: Quarantine
    }

/** A period in which a store grants no lock, because it may have lost earlier ones. */
export interface Quarantine {
  readonly leftMs: Milliseconds
  /** The reason, for the timeout error's message. */
  readonly text: string
}

/**
 * A lock that the store handed to a waiter without another request. It expires when the queue entry would
 * have: `ttlMs` after the request whose response had this `stamp`.
 */
export interface Handover {
  readonly token: number
  readonly stamp: string
}

/**
 * The storage backend of locks. `storedLocks` builds `Locks` on it.
 *
 * Each method is one atomic step in the store. If a method rejects, the step may or may not have taken
 * effect.
 */
export interface LockStore {
  /** Whether locks end with the session instead of their `ttlMs`. A release is then retried until it succeeds. */
  readonly hasSessions?: boolean
  /** How many of a client's callers may queue in the store per lock. The rest wait locally. 32 by default. */
  readonly waitersMax?: number
  /**
   * Takes the lock if it has capacity and it is this holder's turn. The lock then lasts for `ttlMs`. A holder
   * that repeats the request keeps its lock, and may get a higher token.
   *
   * There is capacity while the lock has fewer holders than any of them allows, and than this one does. A
   * store that cannot share locks refuses every other `holdersMax` than 1 with `invalid-option`.
   *
   * With `waits`, a holder that gets no lock joins the queue. It keeps its position if it retries within
   * `ttlMs`.
   */
  ask(claim: LockClaim, waits: boolean): Promise<LockAnswer>
  /** Renews the lock for `ttlMs` from now. Resolves with false if this holder does not have it. */
  extend(claim: LockClaim): Promise<boolean>
  /** Releases the lock or leaves the queue, and wakes the next waiter. Resolves with whether it was held. */
  leave(claim: LockClaim): Promise<boolean>
  /**
   * Calls `onWake` with a holder of this client whenever it should retry. Resolves once subscribed.
   * Notifications may be lost, so waiters also poll. Clients that share a name ignore the notifications for
   * each other's holders.
   */
  listen(client: string, onWake: (holder: string, handover?: Handover) => void): Promise<void>
  /** Returns the lock's holder, or one of them if it is shared. */
  holderOf(resource: string): Promise<Holder | undefined>
  /** Closes connections that the store has opened. */
  close(): Promise<void>
}

/** The client name in a holder ID. That client gets the holder's notifications. */
export function clientOf(holder: string): string {
  return holder.slice(0, holder.lastIndexOf('/'))
}

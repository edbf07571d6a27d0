import type { Milliseconds } from '@lockstep/process'
import type { Command, Entry, Session } from './command.ts'
import type { Configuration } from './configuration.ts'
import { completeFormat, type Format } from './format.ts'
import {
  limitsOf,
  limitsOfVersion,
  type ReplicaLimits,
  type SessionLimits,
  versionOf,
} from './limits.ts'
import type { ClientResult } from './messages.ts'
import type { Rules } from './rules.ts'
import { resultOf, Sessions, type SessionTable } from './sessions/sessions.ts'
import type { ReplicaState } from './snapshot/snapshot.ts'
import type { StateMachine } from './state-machine.ts'
import type { LogIndex } from './term.ts'
import { limitsOfVersion1 } from './versions.ts'

const expired: ClientResult = { type: 'session-expired' }
const superseded: ClientResult = { type: 'superseded' }
const overloaded: ClientResult = { type: 'overloaded' }

/**
 * One node's copy of the state machine, with its client sessions. The sessions are replicated too: a retried
 * command finds the result of its first copy, even under a new leader (thesis §6.3).
 */
export class Replica {
  readonly machine: StateMachine
  readonly format: Format
  readonly sessions: Sessions
  /** The limits from this node's settings. They take effect once they are in the log. */
  readonly settings: ReplicaLimits
  readonly #rules: Rules
  #time: Milliseconds = 0
  #limits: ReplicaLimits | undefined
  /** The settings under which this node applies entries that have no limits before them. */
  #assumed: ReplicaLimits
  /** The version of the log, while it is an older one. */
  #olderVersion: 1 | 2 | undefined

  constructor(machine: StateMachine, rules: Rules, limits: SessionLimits) {
    this.machine = machine
    this.format = completeFormat(machine.format)
    this.sessions = new Sessions(limits)
    this.settings = limitsOf(limits, machine.limits)
    this.#assumed = limitsOfVersion(this.settings, 3)
    this.#rules = rules
  }

  /** The limits that the applied entries have set; `undefined` before the first ones. */
  get limits(): ReplicaLimits | undefined {
    return this.#limits
  }

  /** The version of the applied entries. Every member reads it, so it tells what may be sent to them. */
  get logVersion(): number {
    return versionOf(this.#limits)
  }

  /** Whether the applied entries are of an older version, which had no limits in the log. */
  get isOfOlderVersion(): boolean {
    return this.#olderVersion !== undefined
  }

  /** The settings under which entries of an older version are applied. */
  get assumed(): ReplicaLimits {
    return this.#assumed
  }

  /** The entries of an older version were applied under these settings, and will be again. */
  assume(settings: ReplicaLimits): void {
    this.#assumed = settings
    this.#useLimits()
  }

  /** The time of the log when the last entry was applied. It never goes back. */
  get time(): Milliseconds {
    return this.#time
  }

  /** These entries are applied next. */
  prefetch(entries: readonly Entry[]): void {
    if (this.machine.prefetch === undefined || entries.length < 2) return
    const operations: unknown[] = []
    for (const { command } of entries) if (command.type === 'operate') operations.push(command.op)
    this.machine.prefetch(operations)
  }

  /** Applies a committed entry. Returns the response for its client; `undefined` if no client waits. */
  apply({ index, time, command }: Entry): ClientResult | undefined {
    this.#time = Math.max(this.#time, time)
    this.machine.advance?.(this.#time)
    this.sessions.expire(this.#time)
    if (command.type === 'operate') {
      return this.settled(command.session) ?? this.#operate(index, command)
    }
    if (command.type === 'noop') this.machine.newLeader?.()
    if (command.type === 'configure' || command.type === 'limits') this.#configure(command)
    if (command.type === 'configure' && command.recoveredAt !== undefined) {
      this.machine.leapAhead?.(index, command.recoveredAt)
    }
    if (command.type !== 'open') return undefined
    this.sessions.open(index, this.#time)
    return { type: 'opened', session: index }
  }

  /** A live view of the state, which may reflect later changes. */
  get state(): ReplicaState {
    const machine = this.machine.state ?? this.machine.save()
    return this.#stateOf(this.sessions.table, machine)
  }

  /** An immutable snapshot of the state. */
  save(): ReplicaState {
    return this.#stateOf(this.sessions.save(), this.machine.save())
  }

  /** Restores a state that was saved, here or on another node, under that configuration. */
  restore({ time, sessions, machine, limits }: ReplicaState, configuration?: Configuration): void {
    this.#time = time
    this.sessions.restore(sessions, time)
    this.machine.restore(machine)
    this.#setLimits(limits, configuration)
  }

  /** Deduplicates a command: returns its cached result or a rejection; `undefined` if it may be applied. */
  settled(session: Session): ClientResult | undefined {
    const state = this.sessions.get(session.client)
    if (state === undefined) return expired
    const recorded = resultOf(state, session.seq)
    if (!this.#rules.mayApply(session.seq, state.received, recorded !== undefined)) {
      return recorded === undefined ? superseded : { type: 'applied', value: recorded.value }
    }
    return this.sessions.isFull(state, session) ? overloaded : undefined
  }

  #stateOf(sessions: SessionTable, machine: unknown): ReplicaState {
    const state = { time: this.#time, sessions, machine }
    return this.#limits === undefined ? state : { ...state, limits: this.#limits }
  }

  #configure(command: Command & { readonly type: 'configure' | 'limits' }): void {
    if (command.limits !== undefined) {
      this.#setLimits(command.limits)
      this.sessions.trim()
    } else if (this.#limits === undefined && command.type === 'configure') {
      this.#setLimits(undefined, command.configuration)
    }
  }

  /** Without limits, the configuration tells the older versions apart. */
  #setLimits(limits: ReplicaLimits | undefined, configuration?: Configuration): void {
    this.#limits = limits
    // Version 1 had no cluster ID (`founding`).
    if (limits !== undefined || configuration === undefined) this.#olderVersion = undefined
    else this.#olderVersion = configuration.founding === undefined ? 1 : 2
    this.#useLimits()
  }

  #useLimits(): void {
    const assumed = this.#olderVersion === 1 ? limitsOfVersion1(this.#assumed) : this.#assumed
    const limits = this.#limits ?? assumed
    this.sessions.useLimits(limits)
    this.machine.useLimits?.(limits)
  }

  #operate(index: LogIndex, { op, session }: Command & { readonly type: 'operate' }): ClientResult {
    const value = this.machine.apply(op, index)
    this.sessions.record(session, value, this.#time, this.format.resultBytes(value))
    return { type: 'applied', value }
  }
}

/**
 * Limits: the settings that change what an entry does, such as how many sessions there may be.
 *
 * A node must never take them from its own settings when it applies an entry. Otherwise a restart with a
 * higher limit would execute a command that was rejected, and nodes with different settings would diverge. So
 * the limits are replicated state. The first entry of a cluster names them, a `limits` entry changes them,
 * and a snapshot holds them.
 */
import type { Milliseconds } from '@lockstep/process'
import { InvalidOptionError } from '@lockstep/process/async'
import { type Check, isRecord } from '@lockstep/process/validation'

/** Limits by name: those of the sessions, and those of the state machine. */
export type Limits = Readonly<Record<string, number>>

/** Limits on the number, lifetime and cached results of sessions. */
export interface SessionLimits {
  readonly sessionsMax: number
  readonly sessionTimeoutMs: Milliseconds
  readonly sessionWindow: number
  readonly sessionBytesMax: number
}

/** The limits of a whole replica. */
export type ReplicaLimits = Limits & SessionLimits

/**
 * Included in the limits of a machine whose rules need version 6 of the log. Version 3 ignores a limit that
 * it does not know, and would diverge. It rejects a negative one, so the version is negated. Each later
 * version rejects those after it.
 */
export const version6: Limits = { negatedVersion: -6 }

/** The version that a node needs to read these limits. Versions 1 and 2 have none. */
export function versionOf(limits: Limits | undefined): number {
  return limits === undefined ? 2 : -(limits['negatedVersion'] ?? -3)
}

/** Whether only nodes of version 4 or later accept these limits. */
export function isOfVersion4(limits: Limits | undefined): boolean {
  return versionOf(limits) >= 4
}

/** The limits as nodes of a version read them, from 3 on. */
export function limitsOfVersion(limits: ReplicaLimits, version: number): ReplicaLimits {
  if (versionOf(limits) <= version) return limits
  const { negatedVersion: _, ...earlier } = limits
  return version > 3 ? { ...earlier, negatedVersion: -version } : earlier
}

const sessionLimitNames = [
  'sessionsMax',
  'sessionTimeoutMs',
  'sessionWindow',
  'sessionBytesMax',
] as const

/** The maximum number of limits, and the maximum length of a name. */
const limitsMax = 64
const nameLengthMax = 64

const negatedVersions: ReadonlySet<unknown> = new Set([-4, -5, -6])

/** Validates the limits in an entry or a snapshot. */
export const replicaLimits: Check = (value) => {
  if (!isRecord(value)) return ' must be an object'
  const all = Object.entries(value)
  if (all.length > limitsMax) return ` must be at most ${limitsMax}`
  for (const [name, limit] of all) {
    if (name.length > nameLengthMax)
      return ` must have names of at most ${nameLengthMax} characters`
    const isLimit = typeof limit === 'number' && limit >= 0 && limit <= Number.MAX_SAFE_INTEGER
    if (!isLimit && (name !== 'negatedVersion' || !negatedVersions.has(limit)))
      return `.${name} must be a number that is not negative`
  }
  const missing = sessionLimitNames.find((name) => !(Number(value[name]) >= 1))
  return missing === undefined ? undefined : `.${missing} must be at least 1`
}

/**
 * The limits from a node's settings, as plain data: infinity becomes the largest safe integer.
 *
 * @throws {InvalidOptionError} when no other node would accept them.
 */
export function limitsOf(sessions: SessionLimits, machine: Limits = {}): ReplicaLimits {
  const all = [
    ...Object.entries(machine),
    ...sessionLimitNames.map((name) => [name, sessions[name]] as const),
  ]
  const limits = Object.fromEntries(
    all.map(([name, limit]) => [name, Math.min(limit, Number.MAX_SAFE_INTEGER)]),
  )
  const problem = replicaLimits(limits)
  if (problem !== undefined) throw new InvalidOptionError(`limits${problem}`)
  return limits as ReplicaLimits
}

/** Whether two sets of limits have the same names and values. */
export function areSameLimits(a: Limits, b: Limits): boolean {
  const names = Object.keys(a)
  return names.length === Object.keys(b).length && names.every((name) => a[name] === b[name])
}

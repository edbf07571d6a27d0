import type { Milliseconds } from '@lockstep/process'
import { option, type OptionRule } from '@lockstep/process/async'
import { LockError } from './lock-error.ts'

const dayMs: Milliseconds = 24 * 3600 * 1000
const ttlMsMin: Milliseconds = 100
const resourceLengthMax = 512

/**
 * Checks the name of a resource. Two names that a store could not tell apart are never both valid.
 *
 * @throws {LockError} `invalid-option`.
 * @internal
 */
export function checkedResource(resource: string): string {
  const isValid = resource.length > 0 && resource.length <= resourceLengthMax
  // Half of a surrogate pair has no bytes of its own: all such halves would be one name.
  if (isValid && !/\p{Surrogate}/u.test(resource)) return resource
  const text = `a resource needs a name of 1 to ${resourceLengthMax} characters of valid Unicode`
  throw new LockError('invalid-option', text)
}

/** Checks the name of a client, which becomes a part of keys, paths and channels. */
export function checkedClient(client: string): string {
  if (/^\P{Surrogate}{1,128}$/u.test(client)) return client
  throw new LockError(
    'invalid-option',
    'a client needs a name of 1 to 128 characters of valid Unicode',
  )
}

/** The rule for an option that is a time to live. */
export const ttlRule: OptionRule = option.duration({ min: ttlMsMin, max: dayMs })

/** Checks the time to live of a lock. */
export function checkedTtl(ttlMs: Milliseconds): Milliseconds {
  if (ttlMs >= ttlMsMin && ttlMs <= dayMs) return Math.round(ttlMs)
  const text = `ttlMs must be from ${ttlMsMin} to ${dayMs}, not ${ttlMs}`
  throw new LockError('invalid-option', text)
}

/** Checks how long a caller waits. */
export function checkedWait(waitMs: Milliseconds): Milliseconds {
  if (waitMs >= 0 && waitMs <= dayMs) return waitMs
  throw new LockError('invalid-option', `waitMs must be from 0 to ${dayMs}, not ${waitMs}`)
}

/** Checks how many callers may have a lock together. */
export function checkedHoldersMax(holdersMax: number): number {
  const isValid = Number.isSafeInteger(holdersMax) || holdersMax === Number.POSITIVE_INFINITY
  if (isValid && holdersMax >= 1) return holdersMax
  const text = `holdersMax must be a whole number from 1, or Infinity, not ${holdersMax}`
  throw new LockError('invalid-option', text)
}

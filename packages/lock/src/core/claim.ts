import type { Milliseconds } from '@lockstep/process'
import { option, type OptionRule } from '@lockstep/process/async'
import { LockError } from './lock-error.ts'

const dayMs: Milliseconds = 24 * 3600 * 1000
const ttlMsMin: Milliseconds = 100
const resourceLengthMax = 512

/**
 * Validates a resource name. Two names that a store could not tell apart are never both valid.
 *
 * @throws {LockError} `invalid-option`.
 * @internal
 */
export function checkedResource(resource: string): string {
  const isValid = resource.length > 0 && resource.length <= resourceLengthMax
  // A lone surrogate has no UTF-8 encoding, so all of them would map to the same name.
  if (isValid && !/\p{Surrogate}/u.test(resource)) return resource
  const text = `a resource needs a name of 1 to ${resourceLengthMax} characters of valid Unicode`
  throw new LockError('invalid-option', text)
}

/** Validates a client name, which becomes a part of keys, paths and channels. */
export function checkedClient(client: string): string {
  if (/^\P{Surrogate}{1,128}$/u.test(client)) return client
  throw new LockError(
    'invalid-option',
    'a client needs a name of 1 to 128 characters of valid Unicode',
  )
}

export const ttlRule: OptionRule = option.duration({ min: ttlMsMin, max: dayMs })

/** Validates a lock's TTL. */
export function checkedTtl(ttlMs: Milliseconds): Milliseconds {
  if (ttlMs >= ttlMsMin && ttlMs <= dayMs) return Math.round(ttlMs)
  const text = `ttlMs must be from ${ttlMsMin} to ${dayMs}, not ${ttlMs}`
  throw new LockError('invalid-option', text)
}

/** Validates a wait timeout. */
export function checkedWait(waitMs: Milliseconds): Milliseconds {
  if (waitMs >= 0 && waitMs <= dayMs) return waitMs
  throw new LockError('invalid-option', `waitMs must be from 0 to ${dayMs}, not ${waitMs}`)
}

/** Validates the maximum number of concurrent holders. */
export function checkedHoldersMax(holdersMax: number): number {
  const isValid = Number.isSafeInteger(holdersMax) || holdersMax === Number.POSITIVE_INFINITY
  if (isValid && holdersMax >= 1) return holdersMax
  const text = `holdersMax must be a whole number from 1, or Infinity, not ${holdersMax}`
  throw new LockError('invalid-option', text)
}

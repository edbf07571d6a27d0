import type { AcquireOptions, Lock, Locks } from './locks.ts'

/**
 * Acquires several locks, does the work and releases them. `waitMs` counts for each lock.
 *
 * All callers acquire the locks in the order of their names. So two callers never wait for each
 * other.
 *
 * @example
 * await usingAll(locks, ['account 1', 'account 2'], {}, async (held) => {
 *   await transfer(held.get('account 1')?.token, held.get('account 2')?.token)
 * })
 */
export function usingAll<Result>(
  locks: Locks,
  resources: readonly string[],
  options: AcquireOptions,
  work: (held: ReadonlyMap<string, Lock>) => Promise<Result>,
): Promise<Result> {
  const held = new Map<string, Lock>()
  const acquire = ([first, ...others]: readonly string[]): Promise<Result> => {
    if (first === undefined) return work(held)
    return locks.using(first, options, (lock) => {
      held.set(first, lock)
      return acquire(others)
    })
  }
  return acquire([...new Set(resources)].toSorted())
}

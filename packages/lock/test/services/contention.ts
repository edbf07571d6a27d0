import { systemClock } from '@lockstep/process'
import { expect, vi } from 'vitest'
import { LockError } from '../../src/core/lock-error.ts'
import type { Locks } from '../../src/core/locks.ts'
import { ttlMs } from '../lock-suite.ts'

/** A write that the guarded resource has seen. */
interface Sale {
  readonly seat: number
  readonly token: number
  readonly worker: number
}

/** What a test sees of the work while it breaks something. */
export interface Contention {
  readonly sales: readonly Sale[]
  /** Resolves when every worker has sold one more seat. */
  readonly progress: () => Promise<void>
}

/**
 * Lets workers sell seats under one lock during `faults`, and judges what the resource saw. The resource
 * checks no tokens, so only the lock keeps two sales apart.
 */
export async function contend(
  resource: string,
  client: () => Pick<Locks, 'acquire'>,
  faults: (contention: Contention) => Promise<void>,
): Promise<void> {
  const sales: Sale[] = []
  const over = new AbortController()
  const { signal } = over
  const workers = [0, 1, 2, 3].map(async (worker) => {
    const locks = client()
    while (!signal.aborted) {
      try {
        const lock = await locks.acquire(resource, { ttlMs, waitMs: 60_000, signal })
        const sold = sales.at(-1)?.seat ?? 0
        await systemClock.sleep(20)
        if (lock.isHeld()) sales.push({ seat: sold + 1, token: lock.token, worker })
        await lock.release()
      } catch (error) {
        if (!(error instanceof LockError) && error !== signal.reason) throw error
        await systemClock.sleep(50)
      }
    }
  })
  const progress = async (): Promise<void> => {
    const from = sales.length
    const served = (): number => new Set(sales.slice(from).map(({ worker }) => worker)).size
    await vi.waitFor(() => expect(served()).toBe(workers.length), { timeout: 90_000, interval: 10 })
  }
  const breaking = faults({ sales, progress }).then(progress)
  await Promise.all([...workers, breaking.finally(() => over.abort())])
  expect(
    sales.map(({ seat }) => seat),
    'the seats',
  ).toEqual(sales.map((_, i) => i + 1))
  expect(sales.filter(({ token }, i) => token <= (sales[i - 1]?.token ?? 0))).toEqual([])
}

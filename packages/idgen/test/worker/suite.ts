import { systemClock } from '@lockstep/process'
import { expect, test } from 'vitest'
import { Snowflake } from '../../src/snowflake/snowflake.ts'
import { LeasedSnowflake } from '../../src/worker/leased-snowflake.ts'
import { LeasedWorker } from '../../src/worker/leased-worker.ts'
import type { LentWorker, WorkerLeases } from '../../src/worker/worker-leases.ts'
import { repeated } from '../uniqueness.ts'

/** Makes a lender with this many ids and short leases. */
export type OpenLeases = (workers: number) => Promise<WorkerLeases>

/** The tests of every lender. */
export function leasesHold(open: OpenLeases): void {
  const lent = async (leases: WorkerLeases): Promise<LentWorker> => {
    const one = await leases.lend()
    if (one === undefined) throw new Error('all are held')
    return one
  }

  test('every id is lent once, and again after it was given back', async () => {
    const leases = await open(4)
    const all = await Promise.all(Array.from({ length: 4 }, () => lent(leases)))
    expect(new Set(all.map(({ workerId }) => workerId))).toEqual(new Set([0, 1, 2, 3]))
    expect(await leases.lend()).toBeUndefined()
    const [first] = all as [LentWorker]
    expect(await first.renew()).toBe(true)
    await first.release()
    expect((await lent(leases)).workerId).toBe(first.workerId)
    expect(await leases.lend()).toBeUndefined()
    expect(await first.renew()).toBe(false)
    for (const one of all.slice(1)) expect(await one.renew()).toBe(true)
  })

  test('ids that were given back are lent once to callers that ask together', async () => {
    const leases = await open(4)
    const all = await Promise.all(Array.from({ length: 4 }, () => lent(leases)))
    for (const one of all) await one.release()
    const again = await Promise.all(Array.from({ length: 4 }, () => lent(leases)))
    expect(new Set(again.map(({ workerId }) => workerId))).toEqual(new Set([0, 1, 2, 3]))
  })

  test('an id with a mark far ahead is lent last', async () => {
    const leases = await open(2)
    const first = await lent(leases)
    await first.mark.save(Date.now() + 24 * 3_600_000)
    await first.release()
    const second = await lent(leases)
    expect(second.workerId).not.toBe(first.workerId)
    expect((await lent(leases)).workerId).toBe(first.workerId)
  })

  test('a mark outlives its holder, and only the current holder can save it', async () => {
    const leases = await open(1)
    const first = await lent(leases)
    expect(await first.mark.load()).toBeUndefined()
    await first.mark.save(1_764_000_000_000)
    await first.mark.save(1_764_000_000_123)
    expect(await first.mark.load()).toBe(1_764_000_000_123)
    await first.release()
    const second = await lent(leases)
    expect(second.workerId).toBe(first.workerId)
    expect(await second.mark.load()).toBe(1_764_000_000_123)
    await expect(first.mark.save(1_764_000_000_456)).rejects.toMatchObject({ code: 'lease-lost' })
    await second.mark.save(1_764_000_000_789)
    expect(await second.mark.load()).toBe(1_764_000_000_789)
  })

  test('only ids that fit the layout are lent, also beside a holder with more room', async () => {
    const leases = await open(8)
    const other = await lent(leases)
    for (let life = 0; life < 4; life++) {
      const own = await leases.lend(2)
      expect([other.workerId, own?.workerId]).toEqual([0, 1])
      await other.renew()
      expect(await leases.lend(2)).toBeUndefined()
      await own?.release()
    }
  })

  test('all worker ids of a store have one layout', async () => {
    const leases = await open(4)
    await using first = await LeasedSnowflake.open({ leases, layout: { workerBits: 1 } })
    await expect(LeasedSnowflake.open({ leases })).rejects.toMatchObject({ code: 'invalid-layout' })
    await using second = await LeasedSnowflake.open({
      leases,
      layout: { workerBits: 1, epochMs: -1 },
    })
    expect(second.workerId).not.toBe(first.workerId)
  })

  test('a Snowflake with a leased id continues after the last id of the earlier holder', async () => {
    const leases = await open(1)
    const ids: bigint[] = []
    for (let incarnation = 0; incarnation < 2; incarnation++) {
      const worker = await LeasedWorker.open({ leases })
      const generator = await Snowflake.open({ worker })
      ids.push(...(await generator.nextBatch(5_000)))
      await generator.close()
      await worker.close()
    }
    expect(repeated(ids)).toEqual([])
    expect(ids.every((id, index) => index === 0 || id > (ids[index - 1] as bigint))).toBe(true)
  })
}

/** Tests that a holder that stops renewing also stops using its id before another one gets it. */
export function expires(open: OpenLeases): void {
  test('an id that is not renewed is lent again, and its holder has stopped before', async () => {
    const leases = await open(1)
    const silent: WorkerLeases = {
      lend: async () => {
        const one = await leases.lend()
        return one && { ...one, renew: () => Promise.reject(new Error('no way to the lender')) }
      },
    }
    const first = await LeasedWorker.open({ leases: silent })
    const again = async (): Promise<number | undefined> => (await leases.lend())?.workerId
    await expect.poll(again, { timeout: 20_000, interval: 20 }).toBe(first.workerId)
    expect(first.heldUntilMs()).toBeLessThan(systemClock.elapsed())
    await expect(first.mark.save(1)).rejects.toMatchObject({ code: 'lease-lost' })
  })
}

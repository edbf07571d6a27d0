import { hasServer, type RunningServer, startServer } from '@lockstep/servers'
import type { Pool } from 'pg'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { Coordinator } from '../../src/core/coordinator.ts'
import { PostgresLog, type PostgresLogOptions } from '../../src/log/postgres-log.ts'
import { MemoryResource } from '../memory-resource.ts'
import { openPool } from './pool.ts'

const decision = {
  transaction: 't1',
  branches: [{ resource: 'a', id: 't1/a', evidence: '7' }],
}

describe.skipIf(!hasServer('postgres'))('a decision log in PostgreSQL', () => {
  let server: RunningServer
  let pool: Pool
  beforeAll(async () => {
    server = await startServer('postgres')
    pool = openPool(server.url)
    await PostgresLog.create(pool)
    await PostgresLog.create(pool)
  })
  afterAll(async () => {
    await pool.end()
    await server.stop()
  })
  beforeEach(async () => {
    await pool.query('truncate lockstep_coordinator, lockstep_decision')
  })
  const logOf = (options: Partial<PostgresLogOptions> = {}): PostgresLog =>
    new PostgresLog({ pool, name: 'shop', ...options })

  test('remembers decisions until they are removed, each coordinator its own', async () => {
    const first = logOf()
    const { life, lives, decisions } = await first.begin()
    expect({ lives, decisions }).toEqual({ lives: [], decisions: [] })
    await first.save(decision)
    await first.save({ ...decision, transaction: 't2' })
    first.remove('t2')
    await first.close()
    expect(await logOf({ name: 'other' }).begin()).toMatchObject({ lives: [], decisions: [] })
    const second = await logOf().begin()
    expect(second).toMatchObject({ lives: [life], decisions: [decision] })
    expect(second.life).not.toBe(life)
  })

  test('a life that was replaced can save nothing any more', async () => {
    const first = logOf()
    await first.begin()
    const second = logOf()
    await second.begin()
    await expect(first.save(decision)).rejects.toMatchObject({ code: 'taken-over' })
    await second.save(decision)
    expect((await logOf().begin()).decisions).toEqual([decision])
  })

  test('a life that begins during a save knows the decision, or refuses it', async () => {
    for (let round = 0; round < 30; round++) {
      const first = logOf()
      await first.begin()
      const transaction = `round ${round}`
      const [saved, next] = await Promise.all([
        first.save({ ...decision, transaction }).then(
          () => true,
          () => false,
        ),
        logOf().begin(),
      ])
      const isKnown = next.decisions.some((one) => one.transaction === transaction)
      expect([round, isKnown]).toEqual([round, saved])
    }
  })

  test('a save whose answer was lost is repeated, and the decision stands there once', async () => {
    let isLost = false
    const losing: PostgresLogOptions['pool'] = {
      query: async (sql, values) => {
        const answer = await pool.query(sql, values)
        if (isLost || !sql.includes('for share')) return answer
        isLost = true
        throw new Error('the connection was closed')
      },
    }
    const log = logOf({ pool: losing })
    await log.begin()
    await log.save(decision)
    expect(isLost).toBe(true)
    expect((await logOf().begin()).decisions).toEqual([decision])
  })

  test('a save whose answer was lost is not called off once another life may know it', async () => {
    const next: Promise<unknown>[] = []
    const losing: PostgresLogOptions['pool'] = {
      query: async (sql, values) => {
        const answer = await pool.query(sql, values)
        if (next.length > 0 || !sql.includes('for share')) return answer
        const begun = logOf().begin()
        next.push(begun)
        await begun
        throw new Error('the connection was closed')
      },
    }
    const log = logOf({ pool: losing })
    await log.begin()
    const saving = log.save(decision)
    await expect(saving).rejects.toMatchObject({ code: 'outcome-unknown' })
    await expect(saving).rejects.toThrow('may know the decision')
    expect(await next[0]).toMatchObject({ decisions: [decision] })
  })

  test('a standby begins once the holder of the lease has stopped to renew it', async () => {
    const first = logOf({ leaseMs: 30 })
    const { life } = await first.begin()
    const version = async (): Promise<number> =>
      Number((await pool.query('select version from lockstep_coordinator')).rows[0].version)
    await expect.poll(version).toBeGreaterThan(2)
    const waiting = logOf({ leaseMs: 60_000, signal: AbortSignal.timeout(100) })
    await expect(waiting.begin()).rejects.toMatchObject({ name: 'TimeoutError' })
    await first.close()
    const second = logOf({ leaseMs: 30 })
    expect(await second.begin()).toMatchObject({ lives: [life] })
    await second.close()
  })

  test('scenario 15: a coordinator that has lost its lease leaves recovery to the new one', async () => {
    const a = new MemoryResource()
    const options = { name: 'shop', resources: { a }, recoverEveryMs: 60_000 }
    const log = logOf({ leaseMs: 300 })
    const first = await Coordinator.open({ ...options, log })
    const { transaction } = await first.run(() => Promise.resolve())
    const second = await Coordinator.open({ ...options, log: logOf() })
    await expect.poll(() => log.lease).toBe('lost')
    a.open.add(`${transaction}/a`)
    expect(await Promise.all([first.recover(), second.recover()])).toMatchObject([
      { a: { error: { code: 'taken-over' } } },
      { a: { rolledBack: 1 } },
    ])
    await expect(first.run(() => Promise.resolve())).rejects.toMatchObject({ code: 'taken-over' })
    await Promise.all([first.close(), second.close()])
  })

  test('scenario 15: a second coordinator takes over, and the first one cannot commit any more', async () => {
    const resources = { a: new MemoryResource(), b: new MemoryResource() }
    const open = () => Coordinator.open({ name: 'shop', resources, log: logOf() })
    const first = await open()
    const second = await open()
    const write = (coordinator: typeof first) =>
      coordinator.run(async (transaction) => {
        for (const name of ['a', 'b'] as const) (await transaction.on(name)).write()
      })
    await expect(write(first)).rejects.toMatchObject({ code: 'taken-over' })
    await expect(write(second)).resolves.toMatchObject({ isComplete: true })
    expect([...resources.a.ends.values()]).toEqual(['rolled-back', 'committed'])
    await Promise.all([first.close(), second.close()])
  })
})

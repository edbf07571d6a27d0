import { setTimeout as sleep } from 'node:timers/promises'
import { component } from '@lockstep/framework/ioc'
import { LeasedSnowflake } from '@lockstep/idgen'
import { hasServer, type RunningServer, startServer } from '@lockstep/servers'
import { mysqlAtResource } from '@lockstep/tx'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { twoPhaseAction } from '../../src/index.ts'
import { fail, modes, modesAndLocal, noMoney, oneService } from '../one-service.ts'
import { newDatabase, poolAt } from './two-services.ts'

describe.skipIf(!hasServer('mariadb'))('a service on MariaDB', () => {
  let server: RunningServer
  beforeAll(async () => void (server = await startServer('mariadb')))
  afterAll(() => server.stop())

  async function newPool() {
    const database = poolAt(await newDatabase(server))
    onTestFinished(() => database.end())
    return database
  }

  test.each(modesAndLocal)("passes globalLockCheck: 'keys' on to the mode %s", async (mode) => {
    class Stock {
      async take() {
        return (await update('update stock set n = n - 1 where sign(id - 1) = 0')).rowCount
      }
      cancel() {}
    }
    twoPhaseAction.on(Stock, 'take', { cancel: 'cancel' })
    const database = await newPool()
    const { context, update } = await oneService(database, mode, [component(Stock, [])], {
      modes: modes.toSorted((one, other) => Number(other === mode) - Number(one === mode)),
      tables: { stock: 'id int primary key, n int' },
      globalLockCheck: 'keys',
    })
    await database.query('insert into stock values (1, 5), (2, 5)')
    const other = await mysqlAtResource(database).begin({ id: 'other/db', timeoutMs: 60_000 })
    await other.session.query('update stock set n = 0 where id = 2')
    expect(await context.getBean(Stock).take()).toBe(1)
  })

  test('passes lockWaitMs on to AT', async () => {
    const database = await newPool()
    const tables = { stock: 'id int primary key, n int' }
    const { run, update } = await oneService(database, 'at', [], { tables, lockWaitMs: 7 })
    await database.query('insert into stock values (1, 5)')
    const other = await mysqlAtResource(database).begin({ id: 'other/db', timeoutMs: 60_000 })
    await other.session.query('update stock set n = 0 where id = 1')
    await expect(run(() => update('update stock set n = 1 where id = 1'))).rejects.toThrow(
      'after 7 ms',
    )
  })

  test.for([
    ['columns', 5],
    ['rows', 0],
  ] as const)('passes the dirtyWriteCheck %s on to AT', async ([dirtyWriteCheck, n]) => {
    const database = await newPool()
    const tables = { stock: 'id int primary key, n int, note int' }
    const options = { tables, dirtyWriteCheck, observer: { onEvent() {} } }
    const { run, update } = await oneService(database, 'at', [], options)
    await database.query('insert into stock values (1, 5, 0)')
    const work = async () => {
      await update('update stock set n = 0')
      await database.query('update stock set note = 1')
      await fail()
    }
    await expect(run(work)).rejects.toBe(noMoney)
    expect((await database.query('select n from stock'))[0]).toEqual([{ n }])
  })

  test('spreads its ids over the shards, although each has a millisecond of its own', async () => {
    const { context } = await oneService(await newPool(), 'local', [], { ids: 'snowflake' })
    const ids = context.getBean(LeasedSnowflake)
    const shards = new Set()
    for (let order = 0; order < 100; order++)
      shards.add((await sleep(2).then(() => ids.next())) % 16n)
    expect(shards.size).toBeGreaterThan(8)
  })
})

import { sqlDriver } from '@lockstep/drivers'
import type { ObservedEvent } from '@lockstep/process/observe'
import { hasServer, type RunningServer, startServer } from '@lockstep/servers'
import { warnings } from '@lockstep/testing/warnings'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { createTables, disableAt, resolveDirtyWrite } from '../../src/index.ts'
import { fail, noMoney, oneService } from '../one-service.ts'
import { newDatabase, poolAt } from './two-services.ts'

const kinds = ['postgres', 'mariadb'] as const

describe.skipIf(!kinds.every(hasServer)).for(kinds)('the tables of AT on %s', (kind) => {
  let server: RunningServer
  beforeAll(async () => {
    server = await startServer(kind)
  })
  afterAll(() => server.stop())

  /** A reserved word, which a list of tables must quote. */
  const order = kind === 'postgres' ? '"order"' : '`order`'

  async function started() {
    const database = poolAt(await newDatabase(server))
    onTestFinished(() => database.end())
    const plain = async (sql: string) => (await sqlDriver(database).query(sql)).rows
    for (const table of [order, 'ticket']) {
      await plain(`create table ${table} (id integer primary key, n integer, note integer)`)
      await plain(`insert into ${table} values (1, 100, 0)`)
    }
    const errors: unknown[] = []
    const observer = { onEvent: ({ error }: ObservedEvent) => void errors.push(error) }
    const service = await oneService(database, 'at', [], { tables: [order], observer })
    const undone = (table: string, meanwhile = async (): Promise<unknown> => undefined) =>
      service.run(() => service.update(`update ${table} set n = n - 1`).then(meanwhile).then(fail))
    return { ...service, database, plain, errors, undone }
  }

  test('a column is dropped between disableAt and createTables, while the service runs', async () => {
    const { database, plain, undone } = await started()
    await disableAt(database, [order])
    await expect(undone(order)).rejects.toThrow(/not enabled|no money/)
    await plain(`alter table ${order} drop column note`)
    await createTables({ database, modes: ['at'], tables: [order] })
    await expect(undone(order)).rejects.toBe(noMoney)
    expect(await plain(`select * from ${order}`)).toEqual([{ id: '1', n: '100' }])
  })

  if (kind === 'postgres') return

  test('an unlisted table has no triggers until AT changes it, as a program of 0.3.0 may', async () => {
    const warned = warnings()
    const { plain, undone } = await started()
    expect(await plain("show triggers like 'ticket'")).toEqual([])
    await expect(undone('ticket')).rejects.toBe(noMoney)
    expect(await plain('select n from ticket')).toEqual([{ n: '100' }])
    expect(warned).toEqual([expect.stringContaining('AT changes ticket')])
  })

  test('the branch that a dirty write names can be resolved, and no other', async () => {
    const { database, plain, errors, undone } = await started()
    await expect(undone(order, () => plain(`update ${order} set n = 5`))).rejects.toBe(noMoney)
    const branch = () => /resolve\('([^']+)'/.exec(errors.join())?.[1] ?? ''
    await expect.poll(branch).not.toBe('')
    await expect(resolveDirtyWrite(database, branch().slice(0, -1), 'keep')).rejects.toMatchObject({
      kind: 'not-found',
    })
    await resolveDirtyWrite(database, branch(), 'restore')
    expect(await plain(`select n from ${order}`)).toEqual([{ n: '100' }])
  })
})

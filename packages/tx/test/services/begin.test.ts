import { once } from 'node:events'
import { hasServer, type RunningServer, startServer } from '@lockstep/servers'
import { type Pool, type PoolClient, Query } from 'pg'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest'
import { Coordinator } from '../../src/core/coordinator.ts'
import { begin } from '../../src/local/postgres/begin.ts'
import { PostgresResource } from '../../src/xa/postgres-resource.ts'
import { MemoryLog } from '../memory-resource.ts'
import { openPool } from './pool.ts'

const insert = 'insert into note values ($1) returning id'

/** The forms of a statement in `pg`. Each resolves with the rows. */
const forms: Readonly<Record<string, (query: PoolClient['query']) => Promise<unknown>>> = {
  'a text with values': async (query) => (await query(insert, [1])).rows,
  'a text alone': async (query) => (await query(insert.replace('$1', '1'))).rows,
  'a name': async (query) => (await query({ name: 'own', text: insert, values: [1] })).rows,
  'a callback': (query) =>
    new Promise((resolve, reject) => {
      query(insert, [1], (error, result) => (result ? resolve(result.rows) : reject(error)))
    }),
  'a query that submits itself': async (query) =>
    (await once(query(new Query(insert, [1])), 'row')).slice(0, 1),
}

describe.skipIf(!hasServer('postgres'))('a transaction whose BEGIN is in flight', () => {
  let server: RunningServer
  let pool: Pool
  let client: PoolClient
  beforeAll(async () => {
    const settings = { max_prepared_transactions: '8', fsync: 'off' }
    server = await startServer('postgres', { settings })
    pool = openPool(server.url)
    await pool.query('create table note (id int)')
  })
  afterAll(async () => {
    await pool.end()
    await server.stop()
  })
  beforeEach(async () => {
    client = await pool.connect()
  })
  afterEach(() => client.release(true))
  const committed = async (): Promise<unknown> => (await pool.query('table note')).rows

  test.each(Object.entries(forms))('has %s inside of it', async (_, run) => {
    const { query } = begin(client, ['begin', "set local application_name = 'inside'"])
    const [rows, name] = await Promise.all([run(query), query('show application_name')])
    expect([rows, name.rows]).toEqual([[{ id: 1 }], [{ application_name: 'inside' }]])
    expect(await committed()).toEqual([])
  })

  test.each(Object.entries(forms))(
    'runs neither %s nor more if it cannot begin',
    async (_, run) => {
      const { query } = begin(client, ['begin at once'])
      const ends = await Promise.allSettled([run(query), query(insert, [2])])
      expect(ends).toMatchObject([{ reason: { code: '42601' } }, { reason: { code: '42601' } }])
      await expect(query(insert, [3])).rejects.toMatchObject({ code: '42601' })
      expect(await committed()).toEqual([])
    },
  )

  test('sends BEGIN at once, and nothing else before the reply', async () => {
    const sent = vi.spyOn(client, 'query')
    const inserting = begin(client, ['begin']).query(insert, [1])
    expect(sent.mock.calls).toEqual([['begin']])
    await inserting
    expect(sent.mock.calls).toEqual([['begin'], [insert, [1]]])
  })

  test('has its timeout from the first statement on, and goes on after the error', async () => {
    const { query } = begin(client, ['begin', 'set local statement_timeout = 500', 'savepoint own'])
    await expect(query('select pg_sleep($1)', [600])).rejects.toMatchObject({ code: '57014' })
    await query('rollback to own')
    expect((await query(insert, [1])).rows).toEqual([{ id: 1 }])
  })

  test('gives its connection back if nobody knows the decision', async () => {
    const own = openPool(server.url)
    const log = new MemoryLog()
    log.save = () => Promise.reject(new Error('the disk is gone'))
    const resources = { a: new PostgresResource(own), b: new PostgresResource(own) }
    const coordinator = await Coordinator.open({ name: 'shop', resources, log })
    const running = coordinator.run(async (global) => {
      for (const name of ['a', 'b'] as const) await (await global.on(name)).query(insert, [1])
    })
    await expect(running).rejects.toMatchObject({ code: 'outcome-unknown' })
    await coordinator.close()
    expect(own.idleCount).toBe(own.totalCount)
    expect(await resources.a.prepared('')).toHaveLength(2)
    await own.end()
  })
})

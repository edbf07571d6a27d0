import { sqlDriver, type SqlStatements } from '@lockstep/drivers'
import { hasServer, type RunningServer, startServer } from '@lockstep/servers'
import { createConnection } from 'mysql2/promise'
import { Client } from 'pg'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { LockError } from '../../src/core/lock-error.ts'
import { passSqlFence } from '../../src/sql/sql-fence.ts'
import type { TransactionSession } from '../../src/sql/transaction.ts'
import { fencesHold } from '../sql/fence-suite.ts'

/** One connection, on which transactions run. */
interface Connection {
  readonly database: SqlStatements
  /** What a transaction of `@lockstep/tx` gives to its work. */
  readonly session: TransactionSession
  close(): Promise<void>
}

const connectTo: Readonly<Record<'postgres' | 'mariadb', (url: string) => Promise<Connection>>> = {
  postgres: async (url) => {
    const client = new Client({ connectionString: url })
    await client.connect()
    const session = { query: client.query.bind(client) }
    return { database: sqlDriver(client), session, close: () => client.end() }
  },
  mariadb: async (url) => {
    const client = await createConnection({ uri: url })
    await client.query("set sql_mode = concat(@@sql_mode, ',NO_BACKSLASH_ESCAPES')")
    const session = { query: client.query.bind(client), execute: client.execute.bind(client) }
    return { database: sqlDriver(client), session, close: () => client.end() }
  },
}

for (const kind of ['postgres', 'mariadb'] as const) {
  describe.skipIf(!hasServer(kind))(`fences in ${kind}`, () => {
    let server: RunningServer
    let one: Connection
    let other: Connection
    beforeAll(async () => {
      server = await startServer(kind)
      one = await connectTo[kind](server.url)
      other = await connectTo[kind](server.url)
    })
    afterAll(async () => {
      await one.close()
      await other.close()
      await server.stop()
    })
    fencesHold(() => one.database)

    test('a later holder waits for the transaction of an earlier one, and sees its work', async () => {
      const [early, late] = [one.database, other.database]
      const resource = 'stock'
      await early.query('create table stock (amount int not null)')
      await early.query('insert into stock values (5)')
      await early.query('begin')
      await passSqlFence(early, { resource, token: 1 })
      await late.query('begin')
      let hasPassed = false
      const passing = passSqlFence(late, { resource, token: 2 }).then(() => {
        hasPassed = true
      })
      await early.query('update stock set amount = amount - 1')
      expect(hasPassed).toBe(false)
      await early.query('commit')
      await passing
      const { rows } = await late.query('select amount from stock')
      expect(rows).toEqual([{ amount: '4' }])
      await late.query('commit')
      await early.query('begin')
      const again = passSqlFence(early, { resource, token: 1 })
      await expect(again).rejects.toMatchObject({ code: 'lost' })
      await early.query('rollback')
    })

    const beginWithSnapshot = async ({ database }: Connection): Promise<void> => {
      await database.query(kind === 'postgres' ? 'begin isolation level repeatable read' : 'begin')
      await database.query('select count(*) from lock_fences')
    }
    const commitWith = async (resource: string, token: number): Promise<void> => {
      await other.database.query('begin')
      await passSqlFence(other.database, { resource, token }).catch(() => undefined)
      await other.database.query('commit')
    }

    test.for([
      { last: 'the first holder', before: [], after: 1 },
      { last: 'a new holder', before: [1], after: 2 },
      { last: "a holder's second transaction", before: [2], after: 2 },
      { last: 'another transaction of this holder', before: [3], after: 3 },
      { last: 'a holder that was told it is stale', before: [2], after: 1 },
    ])('a snapshot from before the commit of $last is refused', async ({ last, before, after }) => {
      const lock = { resource: last, token: 3 }
      for (const token of before) await commitWith(last, token)
      await beginWithSnapshot(one)
      await commitWith(last, after)
      await expect(passSqlFence(one.session, lock)).rejects.toMatchObject({ kind: 'conflict' })
      await expect(passSqlFence(one.session, lock)).rejects.toMatchObject({ name: 'LockError' })
      await one.database.query('rollback')
      await beginWithSnapshot(one)
      await commitWith('another resource', 1)
      await passSqlFence(one.session, lock)
      await passSqlFence(one.session, lock)
      await one.database.query('commit')
    })

    test('a fence that comes first hides nothing that is committed after it', async () => {
      await one.database.query('create table coupon (buyer int)')
      for (const [before, target] of [one.database, one.session].entries()) {
        await one.database.query('begin')
        await passSqlFence(target, { resource: 'first', token: 1 })
        await other.database.query('insert into coupon values (1)')
        const { rows } = await one.database.query('select * from coupon')
        await one.database.query('commit')
        expect(rows).toHaveLength(before + 1)
      }
    })

    test('a stale token does not hide an old snapshot', async () => {
      await beginWithSnapshot(one)
      await commitWith('stale and old', 2)
      const tokens = ['fresh', 'stale and old'].map((resource) => ({ resource, token: 1 }))
      const refusal = { kind: 'conflict' }
      await expect(passSqlFence(one.database, tokens)).rejects.toMatchObject(
        kind === 'postgres' ? refusal : { code: 'lost', cause: refusal },
      )
      await one.database.query('rollback')
    })

    test('a snapshot from before the commit of an earlier release is refused', async () => {
      const lock = { resource: 'released', token: 3 }
      await other.database.query("insert into lock_fences values ('released', 1)")
      await beginWithSnapshot(one)
      await other.database.query("update lock_fences set token = 2 where resource = 'released'")
      await expect(passSqlFence(one.database, lock)).rejects.toMatchObject({ kind: 'conflict' })
      await one.database.query('rollback')
    })

    test('a stale holder has the lock of the row', async () => {
      await commitWith('kept', 2)
      await one.database.query('begin')
      const stale = passSqlFence(one.database, { resource: 'kept', token: 1 })
      await expect(stale).rejects.toMatchObject({ code: 'lost' })
      const probe = "select 1 from lock_fences where resource = 'kept' for update nowait"
      await expect(other.database.query(probe)).rejects.toThrow(/lock/i)
      await one.database.query('rollback')
    })

    test('a bare session sees the same fences as its client', async () => {
      const resource = "it's \\ 锁"
      await one.database.query('begin')
      await passSqlFence(one.session, { resource, token: 2 })
      const stale = passSqlFence(one.database, { resource, token: 1 })
      await expect(stale).rejects.toMatchObject({ code: 'lost' })
      await one.database.query('rollback')
    })

    test('needs a transaction', async () => {
      for (const target of [one.database, one.session]) {
        await expect(passSqlFence(target, { resource: 'alone', token: 1 })).rejects.toMatchObject({
          code: 'unavailable',
          message: expect.stringMatching(/needs a transaction/),
        })
      }
    })

    test('holders that come at the same time overwrite nothing', async () => {
      await one.database.query('create table sold (seats int not null)')
      await one.database.query('insert into sold values (0)')
      const connections = await Promise.all(
        Array.from({ length: 8 }, () => connectTo[kind](server.url)),
      )
      const sales = connections.map(async ({ database }, i) => {
        await database.query('begin')
        try {
          await passSqlFence(database, { resource: 'crowded', token: i + 1 })
          const { rows } = await database.query('select seats from sold')
          const seats = Number(rows[0]?.['seats']) + 1
          await database.query(`update sold set seats = ${seats}`)
          await database.query('commit')
          return seats
        } catch (error) {
          await database.query('rollback')
          return (error as LockError).code
        }
      })
      const ends = await Promise.all(sales)
      for (const connection of connections) await connection.close()
      const seats = ends.filter((end) => typeof end === 'number')
      const refusals = ends.filter((end) => typeof end !== 'number')
      expect(seats.length).toBeGreaterThan(0)
      expect(seats.toSorted((a, b) => a - b)).toEqual(seats.map((_, i) => i + 1))
      expect(refusals.filter((code) => code !== 'lost' && code !== 'unavailable')).toEqual([])
    })
  })
}

import { hasServer, startServer } from '@lockstep/servers'
import callbacks from 'mysql2'
import mysql from 'mysql2/promise'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { sqlDriver } from '../../src/index.ts'
import { withReserve } from '../../src/internal.ts'
import { nonValueCases } from '../non-value-cases.ts'
import { sqlCases } from '../sql-cases.ts'
import { executeCases } from './mysql-execute-cases.ts'
import { literalCases } from './mysql-literal-cases.ts'
import { positionCases } from './mysql-position-cases.ts'

const autocommit = (connection) => void connection.query('set autocommit = 1')

describe.skipIf(!hasServer('mariadb'))(
  'MariaDB with autocommit off and no backslash escapes',
  () => {
    let server
    const clients = []
    const kept = (client) => (clients.push(client.promise?.() ?? client), client)
    const pool = (options = {}) => kept(mysql.createPool({ uri: server.url, ...options }))
    beforeAll(async () => {
      const settings = {
        autocommit: '0',

        sql_mode: 'NO_BACKSLASH_ESCAPES,STRICT_ALL_TABLES',
      }
      server = await startServer('mariadb', { settings })
    })
    afterAll(async () => {
      await Promise.all(clients.map((client) => client.end()))
      await server.stop()
    })

    describe.for([
      {},
      { rowsAsArray: true, typeCast: false, flags: ['-FOUND_ROWS'] },
      { nestTables: true, charset: 'latin1_swedish_ci' },
      { nestTables: '_', namedPlaceholders: true, stringifyObjects: true },
    ])('by a pool with %j', (options) => {
      sqlCases(() => sqlDriver(pool(options)))
    })

    describe('by a pool with callbacks', () => {
      sqlCases(() => sqlDriver(kept(callbacks.createPool({ uri: server.url }))))
    })

    describe('by one connection', () => {
      sqlCases(async () => sqlDriver(kept(await mysql.createConnection({ uri: server.url }))))
    })

    describe('the statements of an application', () => {
      executeCases(() => pool({ connectionLimit: 1 }).on('connection', autocommit))
      positionCases(() => pool({ connectionLimit: 1 }).on('connection', autocommit))
      nonValueCases(() => sqlDriver(pool({ connectionLimit: 1 }).on('connection', autocommit)))
      literalCases((options) =>
        pool({ ...options, connectionLimit: 1 }).on('connection', autocommit),
      )
    })

    test('a statement waits for its pool when the server refuses the reserve connection', async () => {
      const admin = pool()
      await admin.query("create user limited@'127.0.0.1' with max_user_connections 1")
      const uri = Object.assign(new URL(server.url), { username: 'limited', pathname: '' }).href
      const limited = pool({ uri, connectionLimit: 1 })
      const held = await limited.getConnection()
      const refusals = async () =>
        (await admin.query("show global status like 'Aborted_connects'"))[0]
      const before = await refusals()
      const waiting = withReserve(limited, 1).query('select 1 as n')
      await expect.poll(refusals, { timeout: 30_000 }).not.toEqual(before)
      held.release()
      expect((await waiting).rows).toEqual([{ n: '1' }])
    })

    test('a commit does not close its connection, and a pool tells its size', async () => {
      const driver = sqlDriver(pool({ connectionLimit: 1 }))
      await driver.direct.query("set completion_type = 'RELEASE'")
      const ask = () => driver.query('select connection_id() as id')
      expect(await ask()).toEqual(await ask())
      const sizes = [driver, sqlDriver(pool({ connectionLimit: 0 }))].map(
        (one) => one.connectionsMax,
      )
      expect(sizes).toEqual([1, undefined])
    })

    test('a statement is committed, and a read sees what was committed since the last one', async () => {
      const [writer, reader] = [sqlDriver(pool()), sqlDriver(pool({ connectionLimit: 1 }))]
      await writer.create('create table if not exists seen (n int)')
      expect((await reader.query('select n from seen')).rows).toEqual([])
      await writer.query('insert into seen values (1)')
      expect((await reader.query('select n from seen')).rows).toEqual([{ n: '1' }])
    })
  },
)

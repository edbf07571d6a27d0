import { EventEmitter } from 'node:events'
import { DatabaseSync } from 'node:sqlite'
import { systemClock } from '@lockstep/process'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { postgresDriver, sqlDriver, sqliteDriver } from '../src/index.ts'
import { checkVersion, serverOf } from '../src/sql/versions.ts'
import { sqlCases } from './sql-cases.ts'

describe.for([{}, { returnArrays: true, readBigInts: true }])('SQLite with %j', (options) => {
  sqlCases(() => sqlDriver(new DatabaseSync(':memory:', options)))
})

test('a client has one driver, and all its drivers take the same turns', async () => {
  const client = new DatabaseSync(':memory:')
  const driver = sqlDriver(client)
  expect(sqlDriver(client)).toBe(driver)
  expect(sqlDriver(driver)).toBe(driver)
  const other = sqliteDriver(client, { waitMaxMs: 1 })
  await other.server()
  const held = await driver.connect()
  const leave = new AbortController()
  const waiting = other.connect(leave.signal)
  setImmediate(() => leave.abort(new Error('left')))
  await expect(waiting).rejects.toThrow('left')
  held.release()
  expect((await other.query('select 1 as one')).rows).toEqual([{ one: '1' }])
})

test.for([undefined, 'postgres://user:secret@host/shop', () => {}, { query() {} }])(
  '%s is refused as a database',
  (client) => {
    expect(() => sqlDriver(client)).toThrow(expect.objectContaining({ code: 'unsupported-client' }))
  },
)

test("an application's own statements run side by side, and have no transactions", async () => {
  const replies = []
  const query = () => new Promise((resolve) => replies.push(resolve))
  const driver = sqlDriver({ dialect: 'postgres', query })
  const both = Promise.all([driver.query('a'), driver.query('b')])
  expect(replies).toHaveLength(2)
  for (const reply of replies) reply({ rows: [{ n: 1n, yes: true }], insertId: '', changed: 0 })
  expect((await both)[0].rows).toEqual([{ n: '1', yes: 't' }])
  await expect(driver.connect()).rejects.toMatchObject({ code: 'unsupported-client' })
})

test('a server that is too old is refused before any statement, and asked again later', async () => {
  const sent = []
  let version = '9.6.24'
  const query = async (sql) => (sent.push(sql), { rows: [{ version }] })
  const driver = sqlDriver({ query, escapeLiteral() {} })
  await expect(driver.query('mine')).rejects.toThrow(/PostgreSQL 10 or later.*9\.6\.24/)
  expect(sent).not.toContain('mine')
  version = '18beta1'
  await driver.query('mine')
  expect(sent.at(-1)).toBe('mine')
})

test.for([
  ['5.5.5-10.11.6-MariaDB-0+deb12u1', '10.5', true],
  ['10.4.34-MariaDB', '10.5', false],
  ['11', '10.5', true],
  ['10', '10.5', false],
] as const)('%s meets %s: %s', ([text, MariaDB, isMet]) => {
  let isAccepted = true
  try {
    checkVersion(serverOf('MariaDB', text), 'XA', { MariaDB })
  } catch {
    isAccepted = false
  }
  expect(isAccepted).toBe(isMet)
})

test('a first question that is never answered does not hold up later callers for ever', async () => {
  let now = 0
  const clock = vi.spyOn(systemClock, 'elapsed').mockImplementation(() => now)
  onTestFinished(() => clock.mockRestore())
  const query = async () => (now === 0 ? new Promise(() => {}) : { rows: [{ version: '15.1' }] })
  const driver = sqlDriver({ totalCount: 0, query, connect: query })
  void driver.server()
  now = 1_000
  expect(await driver.server()).toMatchObject({ version: '15.1' })
})

test('a pool of pg lends a connection through a `connect` that the application has wrapped', async () => {
  const client = Object.assign(new EventEmitter(), {
    query: async () => ({ rows: [] }),
    release() {},
  })
  const pool = Object.assign(new EventEmitter(), { totalCount: 0, connect: async () => client })
  expect((await postgresDriver(pool).connect()).client).toBe(client)
})

test('a connection of pg may fail in the read in which it becomes ready', async () => {
  const release = vi.fn<() => void>()
  const client = Object.assign(new EventEmitter(), { query: async () => ({ rows: [] }), release })
  const connect = (lent) => {
    lent(undefined, client)
    client.emit('error', new Error('terminating connection'))
  }
  const connection = await postgresDriver({ totalCount: 0, connect }).connect()
  connection.release()
  expect(release).toHaveBeenCalledWith(true)
})

/** What an ORM sees of the connections that it borrows. The service tests run the ORMs themselves. */
import { sqlDriver } from '@lockstep/drivers'
import { warnings } from '@lockstep/testing/warnings'
import { Client } from 'pg'
import { describe, expect, test, vi } from 'vitest'
import { controlIn } from '../../src/orm/control.ts'
import { BranchResolver } from '../../src/orm/branch-resolver.ts'
import { mysqlOrmPool, outsideTransaction, postgresOrmPool } from '../../src/orm/index.ts'
import { RoutedClient } from '../../src/orm/routed-client.ts'
import { called, fakeMysql, fakePostgres } from './fake-pools.ts'

const codeOf = (running: Promise<unknown>) =>
  running.then(
    () => 'committed',
    (error) => error.code,
  )

test.each([
  ['  begin ;', 'begin'],
  ['begin -- a\n', 'begin'],
  ['-- a\nbegin', 'begin'],
  ['/* a */ /* b\n */ begin /* open', 'begin'],
  ['begin\t\nwork', 'begin'],
  [`begin${' '.repeat(3_995)}`, 'begin'],
  [`begin${' '.repeat(3_996)}`, undefined],
  ['commit; select 1', undefined],
])('the control statement %#', (sql, control) => expect(controlIn(sql, 'postgres')).toBe(control))

test.each([
  ['mysql', '# a\ncommit'],
  ['mysql', '/*!40101 commit */'],
  ['postgres', '/* a /* b */ c */ commit'],
  ['postgres', '-- a\rcommit'],
] as const)('%s commits at %j', (dialect, sql) => expect(controlIn(sql, dialect)).toBe('commit'))

describe('a transaction of an ORM in a global one', () => {
  test.each([
    [['begin', 'savepoint a', 'release savepoint a', 'x', 'commit'], 'committed'],
    [['begin', 'begin', 'commit', 'begin', 'commit', 'commit', 'savepoint a'], 'committed'],
    [['begin', 'x'], 'rolled-back'],
    [['begin', 'savepoint a'], 'rolled-back'],
    [['begin', 'rollback'], 'rolled-back'],
    [['begin', 'rollback to savepoint a', 'commit'], 'rolled-back'],
    [['begin read only'], 'invalid-option'],
    [['set transaction read only'], 'invalid-option'],
    [['set session transaction read only'], 'invalid-option'],
  ])('%j ends as %s, and no control statement is sent', async (statements, end) => {
    const { real, shop, log } = await fakePostgres()
    const running = shop.run(async () => {
      const client = await postgresOrmPool(real, 'db').connect()
      for (const sql of statements) await client.query(sql)
      client.release()
    })
    expect(await codeOf(running)).toBe(end)
    expect(log).toEqual(statements.includes('x') ? ['branch: x'] : [])
  })

  test('never falls back to the pool after the end', async () => {
    const { real, shop, log } = await fakePostgres()
    const { value: client } = await shop.run(() => postgresOrmPool(real, 'db').connect())
    for (const sql of ['commit', 'x'])
      expect(await codeOf(client.query(sql))).toBe('transaction-over')
    expect(await client.query('rollback')).toEqual({
      command: '',
      rowCount: null,
      rows: [],
      fields: [],
    })
    expect(log).toEqual([])
  })

  test('is refused by a resource that takes no statements', async () => {
    const { real, shop } = await fakePostgres()
    await expect(shop.run(() => postgresOrmPool(real, 'tcc').query('x'))).rejects.toThrow(
      'inSession',
    )
  })
})

describe('the pool for PostgreSQL', () => {
  test('lends real connections outside of a transaction, and has the members of the real pool', async () => {
    const { real, shop, log } = await fakePostgres()
    const pool = postgresOrmPool(real, 'db')
    const [error, client, done] = await called((reply) => pool.connect(reply))
    await client.query('a')
    done(true)
    await shop.run(() => outsideTransaction(() => pool.query('b')))
    await shop.run(async () => (await called((reply) => pool.connect(reply)))[1].query('c'))
    expect([error, log]).toEqual([null, ['c1: a', 'c1 closed', 'pool: b', 'branch: c']])
    expect([await pool.end(), await called((reply) => pool.end(reply))]).toEqual([
      undefined,
      [null, undefined],
    ])
    pool.on('error', () => undefined)
    expect([pool.options.max, real.listenerCount('error'), real.ended]).toEqual([7, 1, false])
    expect([new pool.module.Pool(), pool.constructor.name]).toEqual([pool, 'OrmPool'])
  })

  test('lends an emitter that never emits', async () => {
    const { real, shop } = await fakePostgres()
    const { value: client } = await shop.run(() => postgresOrmPool(real, 'db').connect())
    expect([client.on('error', () => undefined) === client, client.listeners('error')]).toEqual([
      true,
      [],
    ])
  })

  test.each([
    [() => postgresOrmPool(new Client() as never, 'db'), 'needs a Pool'],
    [(real) => postgresOrmPool(real, undefined as never), 'give the name'],
    [(real) => postgresOrmPool(real, 'a/b'), 'a/b'],
    [() => mysqlOrmPool({ getConnection() {} } as never, 'db'), 'mysql2/promise'],
  ])('refuses wrong arguments (%#)', async (make, text) => {
    const { real } = await fakePostgres()
    expect(() => make(real)).toThrow(text)
  })

  test('`inSession` sends to one session, and only while its work runs', async () => {
    const { real, sender, log } = await fakePostgres()
    const [pool, other] = [postgresOrmPool(real, 'db'), postgresOrmPool(real, 'other')]
    const session = { query: sender('session') }
    const client = await pool.inSession(session, async () => {
      const own = await pool.connect()
      for (const sql of ['begin', 'a', 'commit']) await own.query(sql)
      expect(await codeOf(other.query('b'))).toBe('invalid-option')
      return own
    })
    expect(await codeOf(client.query('c'))).toBe('transaction-over')
    expect(await codeOf(pool.inSession(session, () => pool.query('rollback')))).toBe('rolled-back')
    expect(log).toEqual(['session: a'])
  })

  test("gives Sequelize the library's parsers", async () => {
    const { types } = postgresOrmPool((await fakePostgres()).real, 'db').module
    expect(types.getTypeParser(23)('7')).toBe(7)
    expect(types.arrayParser.create('{{1,NULL},{2,3}}', Number).parse()).toEqual([
      [1, null],
      [2, 3],
    ])
  })

  const first = 'SET standard_conforming_strings=on;'
  test.each([
    [first, 'on', 'committed'],
    [`${first}SET client_min_messages TO warning;SET TIME ZONE utc;`, 'on', 'committed'],
    [`${first}SET TIME ZONE prc;`, 'on', 'invalid-option'],
    [first, 'off', 'invalid-option'],
  ])(
    "checks Sequelize's first statement %s against a pool with strings %s",
    async (sql, strings, end) => {
      const { real, log, sent } = await fakePostgres(
        { offsets: '0 0', strings },
        { utc: '0 0', prc: '8 8' },
      )
      const client = new (postgresOrmPool(real, 'db').module.Client)({ types: 'own' })
      expect(await called(client.connect)).toEqual([null, undefined])
      expect(await codeOf(client.query(sql))).toBe(end)
      await client.query(sql, [1])
      expect(log.filter((one) => one.includes(':'))).toEqual([expect.stringContaining(`: ${sql}`)])
      expect(sent.at(-1)).toEqual([{ text: sql, types: 'own' }, [1]])
      await client.query('begin')
      await called(client.end)
      expect(log.at(-1)).toMatch(/closed/)
    },
  )

  test.each([`x;${first}`, `${first}x`])('sends the first statement %s on', async (sql) => {
    const { real, log } = await fakePostgres()
    await new (postgresOrmPool(real, 'db').module.Client)({}).query(sql)
    expect(log[0]).toMatch(`: ${sql}`)
  })
})

describe('the pool for MySQL', () => {
  const numbers = { decimalNumbers: true }

  test('with callbacks follows the transaction', async () => {
    const { real, shop, log, sent } = await fakeMysql()
    const pool = mysqlOrmPool(real, 'db')
    pool.execute('a')
    await shop.run(async () => {
      expect(await called((reply) => pool.query('b', [1], reply))).toEqual([
        null,
        [expect.anything()],
        [],
      ])
      expect(sent.at(-1)).toEqual([{ sql: 'b' }, [1]])
      const [, connection] = await called((reply) => pool.getConnection(reply))
      expect(await called((reply) => connection.execute('fail', reply))).toEqual([
        expect.any(Error),
      ])
      expect(await called((reply) => connection.query('commit', reply))).toEqual([
        null,
        { affectedRows: 0, insertId: 0, warningStatus: 0 },
        undefined,
      ])
      expect(() => connection.query('c')).toThrow('cannot stream')
      await connection.promise().execute({ sql: 'd' })
    })
    expect(await called((reply) => pool.end(reply))).toEqual([null, undefined])
    expect(log).toEqual([
      'core execute: a',
      'branch: b',
      'branch execute: fail',
      'branch execute: d',
    ])
  })

  test('with promises lends a connection of the branch, or a real one', async () => {
    const { real, shop, log } = await fakeMysql()
    const pool = mysqlOrmPool(real, 'db').promise()
    const use = async () => {
      const connection = await pool.getConnection()
      await connection.query('a')
      connection.release()
    }
    await shop.run(use)
    await use()
    await expect(pool.end()).resolves.toBeUndefined()
    expect(log).toEqual(['branch: a', 'c1: a', 'c1 free'])
  })

  test("gives a real connection the ORM's settings", async () => {
    const { real, sent } = await fakeMysql()
    const pool = mysqlOrmPool(real, 'db')
    const [, plain] = await called((reply) => pool.getConnection(reply))
    const [, own] = await called(pool.module.createPool(numbers).getConnection)
    await plain.query('a')
    await own.query('b', [1])
    await own.execute({ sql: 'c', decimalNumbers: false })
    await own.promise().query('d')
    expect(sent).toStrictEqual([
      ['a'],
      [{ ...numbers, sql: 'b' }, [1]],
      [{ sql: 'c', decimalNumbers: false }],
      [{ ...numbers, sql: 'd' }],
    ])
    const { own: nameOf, name } = own
    expect([name, nameOf()]).toEqual(['c2', 'c2'])
  })

  test.each([
    ['Z', '+00:00', true],
    ['+08:00', '+08:00', true],
    ['local', 'local', true],
    ['+08:00', undefined, true],
    ['+08:00', 'Z', false],
    ['local', '-11:45', false],
  ])('in the zone %s takes the ORM’s zone %s: %s', async (own, timezone, isTaken) => {
    const heard = warnings()
    const { real } = await fakeMysql(own)
    const query = vi.fn<(statement: object) => void>()
    real.pool.getConnection = (reply) => reply(null, { query, execute: query })
    const pool = mysqlOrmPool(real, 'db').module.createPool({ timezone, dateStrings: false })
    const [, connection] = await called((reply) => pool.getConnection(reply))
    connection.query('x')
    expect([query.mock.lastCall?.[0].timezone, heard.length]).toEqual(
      isTaken ? [timezone, 0] : [undefined, 1],
    )
  })

  test.each([
    ["SET time_zone = '+00:00'", null, 0],
    ["SET time_zone = '+08:00'", expect.objectContaining({ code: 'invalid-option' }), 0],
    ["x; SET time_zone = '+08:00'", null, 2],
    ["SET time_zone = '+08:00'; x", null, 2],
  ])("checks Sequelize's first statement %s", async (sql, error, sends) => {
    const { real, log } = await fakeMysql()
    const connection = mysqlOrmPool(real, 'db').module.createConnection(numbers)
    expect(connection.once('error', () => undefined)).toBe(false)
    await called((reply) => connection.once('connect', reply))
    const ask = async (text) => (await called((reply) => connection.query(text, reply)))[0]
    const refusal = expect.objectContaining({ code: 'invalid-option' })
    expect([await ask(sql), await ask(sql), connection.stream]).toEqual([
      error,
      sends === 0 ? refusal : null,
      { destroyed: false },
    ])
    expect(log.filter((one) => one.includes(sql))).toHaveLength(sends)
    await ask('begin')
    await called(connection.end)
    expect(log.at(-1)).toMatch(/closed/)
  })
})

/** A statement with a star is sent from a global transaction. */
test.each([
  [['a', 'b'], 'c1: a, c1 free, c2: b, c2 free'],
  [['begin', 'a', '*b', 'commit', '*c'], 'c1: begin, c1: a, c1: b, c1: commit, c1 free, branch: c'],
  [
    ['begin read only', 'a', 'rollback', 'b'],
    'c1: begin read only, c1: a, c1: rollback, c1 free, c2: b, c2 free',
  ],
  [['*begin', 'a', '*commit', 'b'], 'branch: a, c1: b, c1 free'],
  [['*a', 'b'], 'branch: a, c1: b, c1 free'],
  [
    ['set transaction x', 'begin', 'a', 'commit'],
    'c1: set transaction x, c1: begin, c1: a, c1: commit, c1 free',
  ],
  [['set transaction x', 'a', 'b'], 'c1: set transaction x, c1: a, c1 free, c2: b, c2 free'],
  [
    ['set transaction x', 'set transaction y', '*a'],
    'c1: set transaction x, c1: set transaction y, c1 closed, branch: a',
  ],
  [['begin', 'set transaction x', '*a', 'b'], 'c1: begin, c1: set transaction x, c1: a, c1: b'],
  [['set session transaction x', 'a'], 'invalid-option, c1: a, c1 free'],
  [['*begin', 'end()', 'a'], 'c1: a, c1 free'],
  [
    ['set transaction x', 'end()', 'begin', '*a'],
    'c1: set transaction x, c1 closed, c2: begin, c2: a',
  ],
])("Sequelize's client sends %j as %s", async (statements, expected) => {
  const { shop, log, connect } = await fakeMysql()
  const driver = sqlDriver({ getConnection: connect })
  const client = new RoutedClient(driver, new BranchResolver('db', () => undefined, driver))
  const send = (sql) =>
    sql === 'end()' ? client.end() : client.run('query', [sql]).catch(({ code }) => log.push(code))
  await shop
    .run(async () => {
      for (const sql of statements)
        await (sql.startsWith('*') ? send(sql.slice(1)) : outsideTransaction(() => send(sql)))
    })
    .catch(() => undefined)
  expect(log.join(', ')).toBe(expected)
})

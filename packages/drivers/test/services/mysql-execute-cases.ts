import { usesMysql } from '@lockstep/servers'
import type { Pool } from 'mysql2/promise'
import { beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { type SqlDriver, sqlDriver, type SqlValue } from '../../src/index.ts'

/** Two neighbours that are the same double. */
const id = 2137116354182909953n
const next = id + 1n

/** What `execute` promises in MySQL and MariaDB. The pool has one connection, which autocommits. */
export function executeCases(poolOf: () => Pool): void {
  let driver: SqlDriver
  beforeAll(async () => {
    driver = sqlDriver(poolOf())
    await driver.execute(
      'create table exact (id bigint primary key, money decimal(40, 10), `code` varchar(30))',
    )
    await driver.execute(`insert into exact values (${id}, ${id}, '${id}'),
      (${next}, ${next}, '${next}'), (7, 99.9999999999, '007')`)
  })
  const rowsOf = async (sql: string, values?: readonly SqlValue[]) =>
    (await driver.execute(sql, values)).rows

  test('a test of an unsigned difference is false, and a fraction in a union stays a number', async () => {
    await driver.execute('create table item as select cast(1 as unsigned) as stock')
    for (const condition of ['stock - ? >= 0', '0 <= (stock - ?)', 'if(stock - ? < 0, 0, 1)'])
      for (const value of [2, 2n, '2'])
        expect(await rowsOf(`select stock from item where ${condition}`, [value])).toEqual([])
    expect(await rowsOf('select ? as n union select ?', [0.5, 2])).toEqual([{ n: 0.5 }, { n: 2 }])
  })

  test('neighbouring ids stay apart in a place that the scanner does not know, once they are cast', async () => {
    const sql = 'select cast(id as char) as id from exact where id in (select cast(? as signed))'
    expect(await rowsOf(sql, [next])).toEqual([{ id: `${next}` }])
  })

  test.for([
    'money - ?',
    '? + money',
    'id * ?',
    'id % ?',
    'money / ?',
    'money - (?)',
    'money - coalesce(?, 0)',
    'ifnull(money, ?) + 1',
    'money + if(id > 0, ?, 0)',
    'money + case when id > 0 then ? else 0 end',
    'money - (select ?)',
    'money - abs(?)',
    'greatest(money, ?)',
    'greatest(money, coalesce(?, 0))',
    "money /* ? */ - ? + length('?')",
  ])('%s is as exact as with a literal', async (expression) => {
    const select = (text: string): string =>
      `select cast(${text} as decimal(50, 10)) as value from exact where id = ${id}`
    for (const value of [3, 3n, '3', 0.1, '0.1', 1e-7, '-2.5']) {
      const literal = value === 1e-7 ? '0.0000001' : `(${value})`
      const expected = await rowsOf(select(expression.replace(/\?(?! \*\/|')/, literal)))
      expect([value, await rowsOf(select(expression), [value])]).toEqual([value, expected])
    }
  })

  test.for([
    "concat('n', ?)",
    'cast(? as char)',
    "json_object('a', ?)",
    'money - (select max(?) from exact)',
    ...(usesMysql ? ['money - lag(money, 1, ?) over (order by id)'] : []),
  ])('a number or a bigint in %s works like its literal', async (expression) => {
    const select = (text: string): string =>
      `select concat(${text}) as value from exact where id = ${id}`
    for (const value of [5, 1234567890123456, id]) {
      const expected = await rowsOf(select(expression.replace('?', String(value))))
      expect(await rowsOf(select(expression), [value])).toEqual(expected)
    }
  })

  test.for(['id', 'money', 'exact.`code`'])(
    'a Snowflake ID finds its own row by %s',
    async (column) => {
      for (const [own, other] of [
        [id, next + 1n],
        [String(id), String(next + 1n)],
      ] as const) {
        const idsWhere = async (condition: string, ...values: readonly SqlValue[]) =>
          (
            await rowsOf(`select id from exact where id > 7 and ${column} ${condition}`, values)
          ).map((row) => row['id'])
        expect(await idsWhere('= ?', own)).toEqual([`${id}`])
        expect(await idsWhere('in (?, ?)', own, other)).toEqual([`${id}`])
        expect(await idsWhere('not in (?, ?)', own, other)).toEqual([`${next}`])
        expect(await idsWhere('between ? and ? order by id', own, own)).toEqual([`${id}`])
        expect(await idsWhere('not between ? and ?', own, own)).toEqual([`${next}`])
      }
    },
  )

  test('a number is compared exactly, and digits in a text stay a text', async () => {
    const above = 'select id from exact where id = 7 and money + 0.00000000009999999 >= ?'
    expect(await rowsOf(above, [100])).toEqual([])
    expect(await rowsOf('select id from exact where `code` = ?', ['7'])).toEqual([])
    const texts =
      'select concat(?, ?) as joined, coalesce(null, ?) as kept, ? as plain, 1 + ? as sum'
    expect(await rowsOf(texts, ['007', '1.50', '1.50', 1.5, 2])).toEqual([
      { joined: '0071.50', kept: '1.50', plain: 1.5, sum: 3 },
    ])
  })

  test('a value is exact also after a number has been in its place', async () => {
    await driver.execute('create table stored_as (id bigint, money decimal(40, 10))')
    const exact = { id: `${id}`, money: '123456789.0123456789' }
    for (const values of [[1, 0.5], [id, exact.money], Object.values(exact)])
      await driver.execute('insert into stored_as values (?, ?)', values)
    expect(await rowsOf('select * from stored_as where id > 1')).toEqual([exact, exact])
  })

  test('a limit takes a number', async () => {
    for (const limit of ['limit ? offset ?', 'limit ?, ?'])
      expect(await rowsOf(`select id from exact order by id ${limit}`, [1, 1])).toEqual([
        { id: `${id}` },
      ])
  })

  test('a limit of -1 or infinity means all rows, and a fraction is cut off', async () => {
    const found = [-1, Number.POSITIVE_INFINITY, 1.5].map((limit) =>
      rowsOf('select 1 union all select 2 limit ?', [limit]),
    )
    expect((await Promise.all(found)).map((rows) => rows.length)).toEqual([2, 2, 1])
  })

  test('a boolean finds itself in JSON, and the 1 that earlier releases have stored', async () => {
    await driver.execute('create table flags (doc json)')
    await driver.execute("insert into flags values (json_object('a', ?)), (json_object('a', 1))", [
      true,
    ])
    const sql = "select 1 from flags where json_extract(doc, '$.a') = ?"
    expect(await rowsOf(sql, [true])).toHaveLength(2)
  })

  test('NaN finds no row', async () => {
    await driver.execute('create table graded select 2 as grade')
    expect(await rowsOf('select 1 from graded where grade = ?', [Number.NaN])).toEqual([])
  })

  test.for([
    'insert into graded values (?, ?, ?)',
    'insert ignore `graded` (`bits`, doc, grade) values (?, ?, ?), (?, ?, ?)',
    'replace into graded (doc, bits, grade) select ?, ?, ?',
    'replace into graded select ?, ?, ? union all select ?, ?, ?',
    'update graded join exact on (id = 7) set grade = (?), doc = (?), bits = (?)',
    'update graded set grade = ((?)), doc = ((?)), bits = ((?))',
    'insert into graded values ((?), ((?)), (?))',
    'insert into graded select (?), ((?)), (?)',
    'insert into graded set bits = ?, `grade` = ?, doc = ?',
    'insert into graded values (?, ?, 0) on duplicate key update bits = ?, grade = ?, doc = ?',
    'update graded set grade = ?, /* a, b */ `bits` = ?, doc = ?',
    'update graded g join exact e on e.id = 7 set g.doc = ?, g.`bits` = ?, g.grade = ?',
  ])('a bigint keeps its value in an ENUM, in JSON and in a BIT: %s', async (sql) => {
    await driver.execute('drop table if exists graded')
    await driver.execute("create table graded (grade enum('2', '1'), doc json, bits bit(8) unique)")
    await driver.execute("insert into graded values ('1', '1', 0)")
    await driver.execute(
      sql,
      Array.from(sql.matchAll(/\?/g), () => 2n),
    )
    expect(
      await rowsOf('select grade, cast(doc as char) as doc from graded where bits = 2'),
    ).toEqual([{ grade: '2', doc: '2' }])
  })

  test.for([
    ['set @given = ?', 'update relayed set grade = @given'],
    ['set @other = 1, @given := ((?))', 'update relayed set grade = @given'],
    ['set @`a b` = ?', 'update relayed set grade = @`a b`'],
    ['select ? into @given', 'update relayed set grade = @given'],
    ['create table given select ? as n', 'update relayed, given set grade = n'],
    ['insert into relayed select sql_no_cache ?'],
    ...(usesMysql
      ? []
      : [
          ['set statement max_statement_time = 60 for update relayed set grade = ?'],
          ['set statement max_statement_time = 60 for insert into relayed values (?)'],
          ['analyze update relayed set grade = ?'],
        ]),
  ])('a bigint reaches an ENUM as its value by way of: %s', async ([sql = '', ...rest]) => {
    await driver.execute('drop table if exists relayed, given')
    await driver.execute("create table relayed (grade enum('2', '1')) select '1' as grade")
    await driver.execute(sql, [2n])
    for (const statement of rest) await driver.query(statement)
    expect(await rowsOf('select grade from relayed')).toContainEqual({ grade: '2' })
  })

  test.for(['set session ', 'set @given = 1, @@session.'])(
    'a system variable takes a bigint: %s',
    async (start) => {
      onTestFinished(async () => void (await driver.query('set session max_error_count = default')))
      await driver.execute(`${start}max_error_count = ?`, [77n])
      expect(await rowsOf('select concat(@@max_error_count) as n')).toEqual([{ n: '77' }])
    },
  )

  test.for([
    'select sql_no_cache ? as n',
    '(select 1 as n limit 0) union select ?',
    ...(usesMysql ? [] : ["replace into exact values (7, 99.9999999999, '007') returning ? as n"]),
  ])('a fraction comes back as a number, and a bigint as a string: %s', async (sql) => {
    expect(await rowsOf(sql, [0.5])).toEqual([{ n: 0.5 }])
    expect(await rowsOf(sql, [id])).toEqual([{ n: `${id}` }])
  })

  test.for([
    'field(id, ?)',
    'nullif(id, ?) is null',
    'not (id ^ ?)',
    '`code` = ? collate utf8mb4_bin',
  ])('a bigint is told from its neighbour in %s', async (condition) => {
    expect(await rowsOf(`select id from exact where ${condition}`, [id])).toEqual([{ id: `${id}` }])
  })

  test('where the type of its column is unknown, a bigint stays a string, with one warning', async () => {
    const warnings = vi.spyOn(process, 'emitWarning').mockReturnValue()
    onTestFinished(() => warnings.mockRestore())
    await driver.execute("create table unread (grade enum('2', '1'), doc json)")
    await driver.execute('insert into unread values ()')
    for (const sql of [
      'update unread join (select 1) given set grade = ?, doc = ?',
      'update unread set grade = ?, doc = ? where row_count() = 1',
      ...(usesMysql
        ? ['with given as (select 1) update unread, given set grade = ?, doc = ?']
        : []),
    ]) {
      await driver.execute("update unread set grade = '1', doc = '1'")
      await driver.execute(sql, [2n, 2n])
      expect(await rowsOf('select grade, cast(doc as char) as doc from unread')).toEqual([
        { grade: '2', doc: '2' },
      ])
    }
    expect(warnings.mock.calls.map(([text]) => text)).toEqual([expect.stringContaining('BIT')])
  })

  test('a column that has become a BIT gets the number', async () => {
    await driver.execute('create table migrated (n int)')
    await driver.execute('insert into migrated values (?)', [2n])
    await driver.execute('alter table migrated modify n bit(8)')
    await driver.execute('insert into migrated values (?)', [2n])
    expect(await rowsOf('select 1 from migrated where n = 2')).toHaveLength(2)
  })

  test('statements keep their order, although one of them must ask the server first', async () => {
    await driver.execute('create table ordered (id serial, n int)')
    const connection = await driver.connect()
    await Promise.all([
      connection.execute('insert into ordered (n) values (?)', [1n]),
      connection.query('insert into ordered (n) values (2)'),
      connection.execute('insert into ordered (n) values (?)', [3]),
      connection.execute('insert into ordered (n) values (4)'),
    ]).finally(() => connection.release())
    expect(await rowsOf('select n from ordered order by id')).toEqual(
      [1, 2, 3, 4].map((n) => ({ n })),
    )
  })

  test('an insert ID is exact up to 2^64', async () => {
    await driver.execute('create table keyed (id bigint unsigned auto_increment primary key)')
    for (const key of [id, 2n ** 64n - 616n])
      expect((await driver.execute('insert into keyed values (?)', [key])).insertId).toBe(`${key}`)
  })

  test('a procedure returns the rows of all its selects', async () => {
    await driver.execute('create procedure twice(n int) begin select n; select n + 1 as m; end')
    expect(await rowsOf('call twice(?)', [1])).toEqual([{ n: 1 }, { m: 2 }])
    expect((await driver.query('call twice(1)')).rows).toEqual([{ n: '1' }, { m: '2' }])
  })

  test('lists of many lengths leave few prepared statements, and a frequent one stays', async () => {
    const countOf = async (name: string): Promise<number> =>
      Number((await driver.query(`show session status like '${name}'`)).rows[0]?.['Value'])
    // MySQL also counts it when it prepares a statement again for values of another type.
    const preparedSoFar = async (): Promise<number> =>
      (await countOf('Com_stmt_prepare')) - (await countOf('Com_stmt_reprepare'))
    const before = await preparedSoFar()
    for (let length = 1; length <= 200; length++) {
      await rowsOf(`select 1 in (${Array(length).fill('?').join()})`, Array(length).fill('a'))
      await rowsOf('select ?', ['frequent'])
    }
    const prepared = await preparedSoFar()
    expect(prepared - before).toBe(201)
    expect(prepared - (await countOf('Com_stmt_close'))).toBeLessThanOrEqual(64)
  })
}

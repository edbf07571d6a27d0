/** What sessions read from the text of a statement, and what must never reach a cache. */
import { DatabaseSync } from 'node:sqlite'
import { expect, test } from 'vitest'
import {
  memoryCache,
  Namespace,
  SqlSessionFactory,
  SqlSessionTemplate,
} from '../../src/sql-session/index.ts'
import { boundSql } from '../../src/sql-session/query.ts'
import { shapeOf } from '../../src/sql-session/statement-shape.ts'
import { Cells, cellStatements } from './cells.ts'

const statementOf = (sql) => new Namespace('any').select('one', sql)
const templateOf = (dataSource) =>
  new SqlSessionTemplate(new SqlSessionFactory({ environment: 'test', dataSource }))

test.for([
  ['mysql', 'delete from t where /* a = #{a} and */ b <> #{b}', true],
  ['mysql', "select 1 from t where a like '%#{a}%'", true],
  ['mysql', "select 'it\\'s', '#{a}'", true],
  ['mysql', 'select 1 # #{a}', true],
  ['mysql', "select 'it\\'s', #{a}, 'b'", false],
  ['mysql', "select 'C:\\', #{a}", false],
  ['mysql', 'select 1--#{a}', false],
  ['postgres', 'select $x$ #{a} $x$', true],
  ['postgres', "select 5 # #{a}, 'C:\\', #{b}, E'\\'', #{c}, 'it''s' -- it's", false],
  ['sqlite', 'select 1 -- #{a}', true],
  ['sqlite', 'select 1; select 2', true],
  ['sqlite', "select ';' ; -- the end", false],
  ['sqlite', 'create trigger t after insert on a begin select 1; select 2; end', false],
] as const)('in %s, %s is refused: %s', ([dialect, sql, isRefused]) => {
  let code
  try {
    shapeOf(statementOf(sql), dialect)
  } catch (error) {
    ;({ code } = error)
  }
  expect(code).toBe(isRefused ? 'invalid-mapping' : undefined)
})

test.for([
  ['/* new */ INSERT into t values (1) returning id', 'writes'],
  ['with gone as (delete from t returning id) select * from gone', 'writes'],
  ['with old as (select 1) update t set a = 1 returning a', 'writes'],
  ['select a from t for no key update', 'locks'],
  ['select a from t lock in share mode', 'locks'],
  ["select upper(replace(a, 'for update', '')), updated from t -- ; delete from t", 'reads'],
])('%s %s', ([sql, what]) => {
  expect(shapeOf(statementOf(sql), 'postgres')).toMatchObject({
    writes: what === 'writes',
    locks: what === 'locks',
  })
})

test('a list fills `in`, and is otherwise an array of PostgreSQL or refused', () => {
  const bound = (dialect, sql, ids) =>
    boundSql(statementOf(sql), { ids, one: 0 }, { dialect, placeholder: (at) => `$${at}` })
  expect(bound('postgres', 'a IN ( #{ids} ) and b = any(#{ids}) and c = #{one}', [7, 8])).toEqual({
    sql: 'a IN ( $1, $2 ) and b = any($3) and c = $4',
    values: [7, 8, [7, 8], 0],
  })
  for (const [sql, ids] of [
    ['a = #{ids}', [1]],
    ['a in (#{ids})', []],
    ['a in (#{ids})', [{}]],
    ['a in (#{ids})', Array.from({ length: 65_536 }, () => 1)],
  ]) {
    expect(() => bound('mysql', sql, ids)).toThrow(
      expect.objectContaining({ code: 'invalid-parameter' }),
    )
  }
})

function teas(cache = memoryCache()) {
  const dataSource = new DatabaseSync(':memory:')
  dataSource.exec('create table teas (id integer primary key, picture blob)')
  const namespace = new Namespace('teas', { cache })
  return {
    dataSource,
    sql: templateOf(dataSource),
    add: namespace.select('add', "insert into teas (picture) values (x'01') returning id"),
    all: namespace.select('all', 'select * from teas'),
  }
}

test('a select that writes is never cached, clears the caches, and is refused for reading', async () => {
  const { sql, add, all } = teas()
  await sql.selectList(all)
  await sql.transactions.run(async () => {
    expect([await sql.selectOne(add), await sql.selectOne(add)]).toEqual([{ id: 1 }, { id: 2 }])
  })
  expect(await sql.selectList(all)).toHaveLength(2)
  const reading = sql.transactions.run(() => sql.selectOne(add), { isReadOnly: true })
  await expect(reading).rejects.toMatchObject({ code: 'read-only' })
})

test('a transaction that fails publishes nothing', async () => {
  const cells = new Cells()
  const { read } = cellStatements({ cache: memoryCache() })
  const sql = templateOf(cells)
  await sql.transactions
    .run(async () => Promise.reject(await sql.selectOne(read, { id: 1 })))
    .catch(() => {})
  await sql.selectOne(read, { id: 1 })
  expect(cells.reads).toBe(2)
})

test.for([false, true])(
  'what a caller does to a row stays out of a cache with isReadOnly %s',
  async (isReadOnly) => {
    const { sql, add, all } = teas(memoryCache({ isReadOnly }))
    await sql.selectOne(add)
    await sql.transactions.run(async () => {
      ;(await sql.selectOne(all)).picture[0] = 9
      await sql.selectOne(all)
    })
    expect((await sql.selectOne(all)).picture).toEqual(Uint8Array.of(1))
  },
)

test('a transaction that has the only connection does not wait for a key of a blocking cache', async () => {
  const { sql, all } = teas(memoryCache({ isBlocking: true, timeoutMs: 1e9 }))
  const [begun, asked] = [Promise.withResolvers(), Promise.withResolvers()]
  const inside = sql.transactions.run(async () => {
    begun.resolve(await sql.selectOne(statementOf('select 1')))
    await asked.promise
    return sql.selectList(all)
  })
  await begun.promise
  const outside = sql.selectList(all)
  setImmediate(asked.resolve)
  expect(await Promise.all([inside, outside])).toEqual([[], []])
})

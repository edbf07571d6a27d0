import { beforeEach, expect, test } from 'vitest'
import {
  memoryCache,
  Namespace,
  SqlSessionFactory,
  SqlSessionTemplate,
} from '../../src/sql-session/index.ts'

/** What sessions do over every database. `bytesType` is the type of a column of bytes. */
export function sourceCases(sourceOf, bytesType: string, hasReturning = true): void {
  const items = new Namespace('items', { cache: memoryCache() })
  const reset = [
    items.update('drop', 'drop table if exists items'),
    items.update(
      'create',
      `create table items (id integer primary key, name text, picture ${bytesType})`,
    ),
  ]
  const add = items.update<{ id: number }>(
    'add',
    `insert into items (id) values (#{id}) ${hasReturning ? 'returning id' : ''}`,
  )
  const fill = items.update<{ name: string; picture: Uint8Array }>(
    'fill',
    'update items set name = #{name}, picture = #{picture}',
  )
  const byId = items.select<{ id: number }>(
    'byId',
    'select * from items where id = #{id} or id = #{id}',
  )
  const ids = items.select('ids', 'select id from items order by id', {
    resultMap: (row) => row['id'],
  })
  let factory: SqlSessionFactory
  let sql: SqlSessionTemplate

  beforeEach(async () => {
    factory = new SqlSessionFactory({ environment: 'test', dataSource: sourceOf() })
    sql = new SqlSessionTemplate(factory)
    for (const statement of reset) await sql.update(statement, undefined)
  })

  test('a jdbcType states the type of a parameter, and a value that has none is refused', async () => {
    const typed = items.select(
      'typed',
      `select #{code, jdbcType=VARCHAR} as code, id * #{rate,jdbcType=DOUBLE} as half from items
      where #{rate, jdbcType=DECIMAL} = #{same, jdbcType=NUMERIC} and id in (#{ids, jdbcType=BIGINT})
      and #{none, jdbcType=DECIMAL} is null limit #{count, jdbcType=INTEGER}`,
    )
    const values = {
      code: 12,
      rate: '0.5',
      same: '0.50',
      ids: ['3', 2n ** 60n],
      none: null,
      count: '1',
    }
    await sql.update(add, { id: 3 })
    expect(await sql.selectList(typed, values)).toEqual([{ code: '12', half: 1.5 }])
    const refusal = { code: 'invalid-parameter' }
    for (const wrong of [{ same: '1,5' }, { count: 1.5 }, { code: Number.NaN }])
      await expect(sql.selectList(typed, { ...values, ...wrong })).rejects.toMatchObject(refusal)
    await expect(
      sql.update(fill, { name: new Date(Number.NaN), picture: null }),
    ).rejects.toMatchObject(refusal)
    expect(() => items.select('unknown', 'select #{a, jdbcType=MONEY}')).toThrow(/DECIMAL/)
  })

  test('values come back as they were sent, from the database and from the cache', async () => {
    const values = {
      name: `'); drop table items; -- ? $1 #{id} \\`,
      picture: Uint8Array.of(0, 39, 255),
    }
    for (const id of [1, 2])
      expect(await sql.update(add, { id })).toEqual({
        rows: hasReturning ? [{ id }] : [],
        rowCount: 1,
      })
    expect(await sql.update(fill, values)).toEqual({ rows: [], rowCount: 2 })
    for (const id of [1, 1])
      expect(await sql.selectOne(byId, { id })).toStrictEqual({ id, ...values })
    expect(await sql.selectOne(byId, { id: 3 })).toBeUndefined()
    await expect(sql.selectOne(ids, undefined)).rejects.toMatchObject({ code: 'too-many-results' })
    expect(await sql.selectList(ids, undefined, { offset: 1, limit: 5 })).toEqual([2])
  })

  test('a list selects several rows, a number stays as it is in a text, and no ID is rounded', async () => {
    const any = new Namespace('any')
    const id = 1234567890123456789n
    for (const one of [1, 2, 3]) await sql.update(add, { id: one })
    await sql.update(any.update('name', 'update items set name = #{name}'), { name: 5 })
    const some = any.select('some', 'select name from items where id in (#{ids})')
    expect(await sql.selectList(some, { ids: [1, 3, 7] })).toEqual([{ name: '5' }, { name: '5' }])
    const big = await sql.selectOne(any.select('big', `select ${id} as id`), undefined)
    expect(String(big.id)).toBe(String(id))
    const options = { isolation: 'serializable', isReadOnly: true } as const
    expect(
      await sql.transactions.run(() => sql.selectList(some, { ids: [2] }), options),
    ).toHaveLength(1)
  })

  test('concurrent transactions commit or roll back, each for itself', async () => {
    const work = async (id: number): Promise<void> => {
      await sql.update(add, { id })
      await sql.selectList(ids, undefined)
      if (id % 2 === 1) throw new Error('odd')
    }
    await Promise.allSettled([1, 2, 3, 4, 5, 6].map((id) => sql.transactions.run(() => work(id))))
    expect(await sql.selectList(ids, undefined)).toEqual([2, 4, 6])
  })

  test('after a failed statement nothing commits, and nothing is published', async () => {
    await using session = factory.openSession()
    await session.update(add, { id: 1 })
    await session.selectList(ids, undefined)
    const wrong = new Namespace('other').select('wrong', 'select * from nowhere')
    await expect(session.selectList(wrong, undefined)).rejects.toThrow('nowhere')
    await expect(session.selectOne(byId, { id: 1 })).rejects.toMatchObject({
      code: 'rollback-only',
    })
    await expect(session.commit()).rejects.toMatchObject({ code: 'rollback-only' })
    expect(await session.selectList(ids, undefined)).toEqual([])
  })

  test('nested work is undone alone, in the database and in both caches', async () => {
    const wrong = new Namespace('other').select('wrong', 'select * from nowhere')
    const nested = async (): Promise<void> => {
      await sql.update(add, { id: 2 })
      await Promise.all([sql.selectList(ids, undefined), sql.selectOne(byId, { id: 2 })])
      await sql.selectList(wrong, undefined)
    }
    await sql.transactions.run(async () => {
      await sql.update(add, { id: 1 })
      await expect(sql.transactions.run(nested, { propagation: 'nested' })).rejects.toThrow(
        'nowhere',
      )
      expect(await sql.selectOne(byId, { id: 2 })).toBeUndefined()
    })
    expect(await sql.selectList(ids, undefined)).toEqual([1])
  })
}

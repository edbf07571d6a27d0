import type { Pool } from 'mysql2/promise'
import { beforeAll, expect, test } from 'vitest'
import { sqlDriver } from '../../src/index.ts'

/** Compares numbers in `ORDER BY` and `GROUP BY` with `mysql2` alone. The pool has one connection. */
export function positionCases(poolOf: () => Pool): void {
  let pool: Pool
  beforeAll(async () => {
    pool = poolOf()
    await pool.query('create table ranked (id int primary key, a int, b int)')
    await pool.query('insert into ranked values (1, 9, 5), (2, 5, 1), (3, 0, 9)')
  })

  test.for([
    'select id, a from ranked order by ?, id',
    "select 'a, b', id * `a`, coalesce(b, 1) from ranked order by ? desc, id",
    'select * from ranked order by ?, id',
    'select distinct `r`.*, 1 from ranked r join ranked s on r.id = s.id order by ?, r.id',
    'select s.a as c, r . * from ranked r join ranked s using (id) order by ?, r.id',
    'select * from (select id, max(a) from ranked group by id) d order by ?, id',
    'with d as (select id, a from ranked) select * from d order by ?, id',
    'select id from (select * from ranked order by ?, id limit 1) d',
    'select id, a from ranked union select 7, 7 order by ?, id',
    '(select id, a from ranked) union (select 7, 7) order by ?, id',
    '((select id, a from ranked) limit 3) order by ?, id',
    'select round(sum(b)), a from ranked group by ?, a order by a',
    'select id, count(*) over (partition by ?) as n from ranked order by id',
    'select group_concat(b, a order by ?, id) as list from ranked',
    'update ranked set a = a order by ? limit 1',
  ])('a number is a position where the server takes one, or else a constant: %s', async (sql) => {
    for (const value of [0, 1, 2, 3, 4, 5, -1, 1.5, 1e30, 0n, 2n]) {
      const [expected] = await pool
        .query(sql.replace('?', String(value)))
        .catch(() => pool.query(sql.replace('?', "'constant'")))
      const { rows } = await sqlDriver(pool).execute(sql, [value])
      expect([value, rows]).toEqual([value, Array.isArray(expected) ? expected : []])
    }
  })

  test('counting the columns of a star runs no derived table twice', async () => {
    await pool.query('set @runs = 0')
    const sql = 'select * from (select 1, @runs := @runs + 1 as runs) d order by ?'
    expect(Number((await sqlDriver(pool).execute(sql, [2])).rows[0]?.['runs'])).toBe(1)
  })
}

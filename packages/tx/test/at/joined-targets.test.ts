import { expect, test } from 'vitest'
import { joinedTargetsOf } from '../../src/at/autocommit/joined-targets.ts'
import { caseless, type NameKey } from '../../src/at/autocommit/names.ts'

const tables = [
  {
    name: 'a',
    triggers: [],
    columns: ['id', 'x'].map((name) => ({ name, isKey: false, type: '' })),
  },
]
const changedBy = (sql: string, key: NameKey = caseless): string =>
  [
    ...new Set(
      joinedTargetsOf(sql, 'mysql', { tables, names: { database: 'own', key } }).flatMap(
        ({ database, table }) => (database === undefined ? [] : `${database}.${table}`),
      ),
    ),
  ].join()

test.each([
  'update a join far.b on a.id = b.id set b.y = 1',
  'update a, `far` . `b` as `o` set a.x = f(1, 2), `o`.y = 2 where a.id = o.id',
  'update low_priority (a left join far.b partition (p0) o using (id)) set o.y = 1',
  'update a, far.b set far.b.y = 1',
  'update a straight_join far.b on true set y = 1',
  'update a /* set x = 1 */ join far.b set B.y = 1',
  'delete b from a join far.b on a.id = b.id',
  'delete quick a.*, o.* from a, far.b o where a.id = o.id',
  'delete a, far.b from a join far.b using (id)',
  'delete from a, o using a join far.b as o on a.id = o.id',
])('%s changes the other database', (sql) => {
  expect(changedBy(sql)).toBe('far.b')
})

test.each([
  'update a join far.b on (a.id = b.id) set a.x = b.y',
  'update a join far.b o using (id) set x = coalesce(o.y, o.z)',
  'update a join far.a o on a.id = o.id set a.x = 1',
  "update a set x = (select y from far.b), id = ', far.b.y = 1' where id in (select id from far.b)",
  'update a set x = 1 order by a.x, a.id limit 1',
  'delete a from a join far.b using (id)',
  'delete from a where id in (select b.id from far.b join c using (id))',
  'insert into a select * from far.b',
])('%s only reads it', (sql) => {
  expect(changedBy(sql)).toBe('')
})

test.each([
  ['update c, far.a set x = 1', 'far.a'],
  ['update a, far.b A set a.x = 1', ''],
  ['update A, far.b set x = 1', 'far.b'],
  ['update own.a, far.b set X = 1', ''],
  ['update a, डेटा.b set b.y = 1', 'डेटा.b'],
])('where case counts, %s may change %j', (sql, changed) => {
  expect(changedBy(sql, (name) => name)).toBe(changed)
})

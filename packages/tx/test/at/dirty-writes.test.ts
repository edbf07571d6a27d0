import { warnings } from '@lockstep/testing/warnings'
import { beforeEach, describe, expect, test } from 'vitest'
import { dirtyReportsHold } from './dirty-report-cases.ts'
import { trials } from './living-database.ts'
import { livingSqlite } from './living-sqlite.ts'
import { neverRanHolds } from './never-ran-cases.ts'

const database = livingSqlite()
neverRanHolds(database, 150)
dirtyReportsHold(database)

describe('a rollback', () => {
  const { plain, hold } = trials(database)
  beforeEach(async () => {
    await plain(
      'drop table if exists part',
      'drop table if exists kit',
      'create table kit (id int primary key, code int unique, n int)',
      'create table part (id int primary key, code int references kit (code) on update cascade, n int)',
      'insert into kit values (1, 1, 0)',
      'insert into part values (1, 1, 0)',
    )
    await database.enable(['kit', 'part'])
  })

  test('does not take its own cascade for another writer', async () => {
    const heard = warnings()
    const { end } = await hold('update part set n = 1', 'update kit set code = 2')
    expect([await end('rollback'), await plain('select * from part'), heard]).toEqual([
      'rolled-back',
      [{ id: 1, code: 1, n: 0 }],
      [],
    ])
  })

  test('refuses an unknown comparison', () => {
    expect(() => database.at(0, { dirtyWriteCheck: 'row' as 'rows' })).toThrow('dirtyWriteCheck')
  })
})

/** PostgreSQL's own forms of locking reads and writes, beside an undecided change of job 1 and queue 1. */
import { once } from 'node:events'
import { hasServer } from '@lockstep/servers'
import { type Pool, Query } from 'pg'
import { beforeAll, describe, expect, test } from 'vitest'
import { PostgresResource } from '../../src/index.ts'
import { choices, trials, undecided } from '../at/living-database.ts'
import { livingPostgres } from './living-servers.ts'
import { sharedServer } from './shared-servers.ts'

const skip = 'for update skip locked'

describe.skipIf(!hasServer('postgres'))('in PostgreSQL', () => {
  const create = sharedServer('postgres')
  let pool: Pool
  const database = livingPostgres(() => pool)
  const { plain, hold, attempt } = trials(database)
  beforeAll(async () => {
    pool = await create('locks')
    await plain(
      'create table job (id int primary key, queue int, state text)',
      'create table queue (id int primary key)',
      "insert into job values (1, 2, 'new'), (2, 1, 'new'), (3, 2, 'new'); insert into queue values (1), (2)",
      'create view shown as select * from job',
      'create role worker; grant select (id), update (state) on job to worker',
    )
    await database.enable(['job', 'queue'])
    await plain(
      'grant usage on schema lockstep to worker; grant select on all tables in schema lockstep to worker',
    )
    await hold("update job set state = 'run' where id = 1", 'update queue set id = 1 where id = 1')
  })

  describe.each(choices)('under %s', (choice) => {
    test.each([
      'select state from shown where id = 1 for update',
      'select state from (select * from job) j where queue = 2 for update',
      "with taken as (update job set state = 'run' where id = 1 and state = 'new' returning id) select count(*) from taken",
    ])('%s waits', async (sql) => {
      expect(await attempt('at', choice, sql)).toBe('row-locked')
    })

    test('a cursor cannot be made to skip, and so waits', async () => {
      const reading = undecided(new PostgresResource(pool, { globalLockCheck: choice }), (db) =>
        once(db.query(new Query(`select id from job ${skip}`)), 'end').then(() =>
          expect.unreachable(),
        ),
      )
      await expect(reading).rejects.toMatchObject({ code: 'LS001' })
    })

    test.each(['at', 'xa'])('in %s, a claim skips locked jobs and locked queues', async (mode) => {
      const claim = `with next as (
          select id from job where queue in (select id from queue ${skip}) order by id limit 1 ${skip}
        ) update job set state = 'mine' from next where next.id = job.id`
      const mine = "select id from job where state = 'mine'"
      expect(await attempt(mode, choice, claim, mine)).toEqual([{ id: 3 }])
    })

    test.each([
      [[`/* no column */ select from job ${skip}`], 2],
      [[`(select id from job ${skip})`], 2],
      [['select a from job j (a) where queue = 1 limit 1 for update'], [{ a: 2 }]],
      [['set local role worker', `select id from job order by id limit 1 ${skip}`], [{ id: 2 }]],
    ])('%j gives %j', async (statements, outcome) => {
      expect(await attempt('xa', choice, ...statements)).toEqual(outcome)
    })
  })
})

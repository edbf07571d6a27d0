import { beforeAll, describe, expect, test } from 'vitest'
import { transactionsOf } from '../../src/index.ts'
import { type LivingDatabase, send, type Session, undecided } from './living-database.ts'

/** Statements that depend only on the row `n`. None would change the undecided row, so no trigger sees it. */
const mysqlStatements = (n: number): readonly string[] => [
  `update job set tries = 1 where id = ${n} and state = 'new' and tries = 9`,
  `update job join (select {${n}} as id) given on given.id = job.id set tries = 1 where state = 'new'`,
  `insert ignore into job (id, state) values {[[${n}, "run"]]}`,
  `insert ignore into job (id, state, price) values (${n + 10}, 'run', {${n}.001})`,
  `insert ignore into job (id, state, day) values (${n + 20}, 'run', {"2001-01-0${n} 10:00:00"})`,
]
const postgresStatements = (n: number): readonly string[] => [
  `update job set tries = 1 from (values ({${n}}::int)) given (id) where job.id = given.id and state = 'new'`,
  `update job set tries = 1 from unnest({[${n}]}::int[]) given (id) where job.id = given.id and state = 'new'`,
  `insert into job (id, state, price) values (${n + 10}, 'run', {${n}.001}) on conflict do nothing`,
]

/** Enums, bulk statements, rounded keys and job queues wait for the undecided rows that they depend on, and no others. */
export function everydayStatementsHold(database: LivingDatabase): void {
  const isMysql = database.dialect === 'mysql'
  const statementsOf = isMysql ? mysqlStatements : postgresStatements
  const hold = (...statements: readonly string[]) =>
    undecided(database.at(0), (session) => send(database, session, ...statements))
  const outcomeOf = (sql: string): Promise<unknown> =>
    hold(sql).then(
      ({ end }) => end('rollback').then(() => 'done'),
      (error) => error.code,
    )

  describe('beside an undecided job', () => {
    beforeAll(async () => {
      await send(
        database,
        database.plain(),
        `create table job (id int, state ${isMysql ? "enum('new', 'run')" : 'text'}, tries int,
          price decimal(6, 2) unique, day date unique, primary key (id, state))`,
        "insert into job (id, state) values (1, 'new'), (2, 'new')",
      )
      await database.enable(['job'])
      const { end } = await hold(
        'delete from job where id = 1',
        "insert into job values (1, 'run', 0, 1, '2001-01-01')",
      )
      return () => end('rollback')
    })

    test.each(statementsOf(1))('%s waits', async (sql) => {
      expect(await outcomeOf(sql)).toBe('row-locked')
    })

    const next = "select id from job where state = 'new' limit 1 for update skip locked"
    test.each([
      ...statementsOf(2),
      ...(isMysql
        ? ["insert ignore into job (id, state, day) values (3, 'new', curdate())"]
        : [
            `update job set tries = 1 where id = (${next})`,
            `with taken as (${next}) update job set tries = 1 from taken where job.id = taken.id`,
          ]),
    ])('%s does not wait', async (sql) => {
      expect(await outcomeOf(sql)).toBe('done')
    })

    if (!isMysql) return

    test.each(['state = 1', 'state in (1, 3)', 'state + 0 = {1}'])(
      "%s finds an enum's value",
      async (filter) => {
        expect(await outcomeOf(`update job set tries = 1 where ${filter}`)).toBe('row-locked')
      },
    )

    test.each([
      'set @state = (select state from job where id = 1 for update)',
      "insert into job (id, state) values (1, 'run') on duplicate key update tries = 5",
    ])('in another mode, %s gives no result', async (sql) => {
      const reading = transactionsOf<Session>(database.driver()).transaction(60_000, (session) =>
        session.query(sql).then(() => expect.unreachable()),
      )
      await expect(reading).rejects.toMatchObject({ code: 'row-locked' })
    })
  })
}

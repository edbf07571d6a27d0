/** No statement takes effect twice, whatever AT rolls back beside it. */
import { hasServer } from '@lockstep/servers'
import { warnings } from '@lockstep/testing/warnings'
import type { Pool as MysqlPool } from 'mysql2/promise'
import type { Pool } from 'pg'
import { beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { choices, type LivingDatabase, trials, undecided } from '../../at/living-database.ts'
import { counted } from '../bank.ts'
import { livingMysql, livingPostgres } from '../living-servers.ts'
import { sharedServer } from '../shared-servers.ts'

const modes = ['at', 'xa'] as const
const everyWay = modes.flatMap((mode) => choices.map((choice) => [mode, choice] as const))
const [ownRow, otherRow] = [2, 50]

function fixtureOf<Client extends object>(
  pool: () => Client,
  living: (pool: () => Client) => LivingDatabase,
) {
  const database = living(pool)
  const { plain, hold } = trials(database)
  beforeAll(async () => {
    await plain('create table player (id int primary key, place int)')
    await database.enable(['player'])
  })
  beforeEach(async () => {
    await plain('delete from player', 'insert into player values (1, 0), (2, 0), (3, 0), (50, 0)')
  })
  const observed = (observe: Parameters<typeof counted>[1]) => {
    const client = counted(pool(), observe)
    return trials(
      living(() => client),
      60_000,
    )
  }
  /** A change of a row comes and goes between the check's first look at the log and the statement `sql`. */
  const disturbed = (sql: string, id: number) => {
    let runs = 0
    const { attempt } = observed(async (begin, statement) => {
      if (statement?.sql === sql && runs++ === 0)
        await (await hold(`update player set place = 9 where id = ${id}`)).end('rollback')
      return await begin()
    })
    return { attempt, runs: () => runs }
  }
  return { database, plain, hold, observed, disturbed }
}

const places = 'select place from player where id < 4 order by place'
const ranked = [{ place: 1 }, { place: 2 }, { place: 3 }]

function commonCases(
  { database, plain, hold, observed, disturbed }: ReturnType<typeof fixtureOf>,
  { start, rank, undone, age }: Record<'start' | 'rank' | 'undone' | 'age', string>,
) {
  test.each(everyWay)("in %s under %s, another row's rollback repeats nothing", async (...way) => {
    const { attempt, runs } = disturbed(rank, otherRow)
    expect([await attempt(...way, start, rank, places), runs()]).toEqual([ranked, 1])
  })

  test.each(everyWay)('in %s under %s, a miss calls a function once', async (...way) => {
    const miss = 'update player set place = 1 where id = 1 and visit(place) = 7'
    const statements = [miss, 'select n from visits']
    const once = await plain('update visits set n = 0', ...statements)
    await plain('update visits set n = 0')
    expect(await trials(database).attempt(...way, ...statements)).toEqual(once)
  })

  test.each(everyWay)("in %s under %s, others' images stay in the server", async (...way) => {
    const rows = Array.from({ length: 2_000 }, (_, at) => `(${at + 100}, 0)`)
    await using _ = await hold(`insert into player values ${rows.join()}`)
    let bytes = 0
    const { attempt } = observed(async (begin) => {
      const result = Object(await begin())
      bytes += JSON.stringify(result.rows ?? result[0]).length
      return result
    })
    expect(await attempt(...way, 'update player set place = 1 where id in (1, 2)')).toBe(2)
    expect(bytes).toBeLessThan(20_000)
  })

  test('recovery removes the images of old rollbacks, and no others', async () => {
    await (await hold('delete from player where id < 4')).end('rollback')
    await plain(`update ${undone} set ${age}`)
    await (await hold('delete from player where id = 1')).end('rollback')
    await database.at(0).prepared('')
    expect(await plain(`select trace from ${undone}`)).toHaveLength(1)
  })

  test('a database that keeps no such images takes every rollback for a conflict', async () => {
    await plain(`drop table ${undone}`)
    const raise = 'update player set place = place + id where id < 4'
    const { attempt, runs } = disturbed(raise, otherRow)
    const outcome = await attempt('xa', 'conditions', raise, places)
    await database.enable(['player'])
    expect([outcome, runs()]).toEqual([ranked, 2])
  })
}

describe.skipIf(!hasServer('mariadb'))('in MariaDB', () => {
  const create = sharedServer('mariadb')
  let pool: MysqlPool
  beforeAll(async () => void (pool = await create('repeats')))
  const fixture = fixtureOf(() => pool, livingMysql)
  const { database, plain, hold, observed, disturbed } = fixture
  beforeAll(async () => {
    await plain(
      'create table visits (id int primary key, n int) select 1 as id, 0 as n',
      'create function visit(x int) returns int deterministic begin update visits set n = n + 1; return x; end',
      'create function next_place(x int) returns int no sql return @n := @n + 1',
      'create table journal (id int) engine MyISAM',
      'create table ranking (place int)',
      'create trigger numbered before insert on ranking for each row set new.place = next_place(0)',
      'create table relay (place int)',
      'create trigger relayed before insert on relay for each row begin insert into ranking values (0); set new.place = (select max(place) from ranking); end',
    )
    await database.enable(['visits'])
  })
  const start = 'select @n := 0, @`名 次` := 0'
  const rankBy = (value: string) => `update player set place = ${value} where id < 4`
  const rank = rankBy('(@n := @n + 1)')
  commonCases(fixture, { start, rank, undone: 'lockstep_undone', age: 'undone = undone - 601' })

  describe.each(modes)('when %s must repeat a statement', (mode) => {
    test.each([rank, rankBy('(@`名 次` := @`名 次` + 1)'), rankBy('next_place(id)')])(
      '%s gets its variables back',
      async (sql) => {
        const { attempt, runs } = disturbed(sql, ownRow)
        expect([await attempt(mode, 'conditions', start, sql, places), runs()]).toEqual([ranked, 2])
      },
    )

    test('so does one whose variable only a routine names', async () => {
      const sql = rankBy('next_place(id)')
      // The pool hands out the connection that was released last.
      await plain(start)
      expect(await disturbed(sql, ownRow).attempt(mode, 'conditions', sql, places)).toEqual(ranked)
    })

    test('one that takes a named lock is refused instead', async () => {
      const sql = rankBy(`get_lock('${mode}', 0)`)
      const { attempt, runs } = disturbed(sql, ownRow)
      expect([await attempt(mode, 'conditions', sql), runs()]).toEqual(['row-locked', 1])
    })
  })

  test.each([
    ["a trigger's variable", start, 'ranking', '0'],
    ['the variable of a trigger that a trigger runs', start, 'relay', '0'],
    ['a temporary table', 'create temporary table scratch (place int)', 'scratch', 'id'],
    [
      'last_insert_id()',
      'create temporary table generating (id serial, place int) auto_increment 50',
      'generating',
      'id + last_insert_id()',
    ],
  ])('%s is undone before a repeat', async (_, setUp, table, value) => {
    // The pool hands out the connection that was released last.
    await plain('delete from ranking', setUp)
    const sql = `insert into ${table} (place) select ${value} from player where id < 4`
    const { attempt, runs } = disturbed(sql, ownRow)
    const outcome = await attempt(
      'local',
      'conditions',
      start,
      'do last_insert_id(0)',
      sql,
      `select place from ${table}`,
    )
    expect([outcome, runs()]).toEqual([ranked, 2])
  })

  test.each([
    [otherRow, 3],
    [ownRow, 'row-locked'],
  ])('a table without transactions is written once beside row %i', async (id, outcome) => {
    await plain('delete from journal')
    const sql = 'insert into journal select id from player where id < 4'
    expect(await disturbed(sql, id).attempt('xa', 'conditions', sql)).toBe(outcome)
    expect(await plain('select id from journal')).toHaveLength(3)
  })

  test('an earlier write of such a table does not prevent a repeat', async () => {
    const heard = warnings()
    const { attempt, runs } = disturbed(rank, ownRow)
    const outcome = await attempt(
      'xa',
      'conditions',
      'insert into journal values (1)',
      start,
      rank,
      places,
    )
    expect([outcome, runs(), heard.length]).toEqual([ranked, 2, 1])
  })

  test.each(choices)('under %s, a wait for a row by its key counts once', async (choice) => {
    const holder = await hold('update player set place = 9 where id = 1')
    const sql = 'update player set place = (@n := @n + 1) where id = 1'
    let runs = 0
    const { attempt } = observed(async (begin, statement) => {
      if (statement?.sql === sql && ++runs === 3) await holder.end('rollback')
      return await begin()
    })
    expect(await attempt('at', choice, start, sql, 'select @n as n')).toEqual([{ n: 1 }])
  })

  test("AT evaluates a locking read's condition once, or refuses it", async () => {
    const { attempt } = trials(database)
    const from = 'from player where id < 4 and (@n := @n + 1) > 0 for update'
    const statements = [start, `select id ${from}`, 'select @n as n']
    expect(await attempt('at', 'conditions', ...statements)).toEqual([{ n: 3 }])
    await expect(attempt('at', 'conditions', `select count(*) ${from}`)).rejects.toThrow('twice')
    const once = 'select count(*) as n from player where id < (@n := 4) for update'
    expect(await attempt('at', 'conditions', once)).toEqual([{ n: 3 }])
  })

  test("AT locks the matching rows if the client's typeCast changes their keys", async () => {
    const typeCast = (_: unknown, next: () => unknown) => `<${String(next())}>`
    const read = { sql: 'select id from player where id = 1 for update', typeCast }
    const { value, end } = await undecided(database.at(0), (db) => db.query(read as never))
    const change = 'update player set place = 1 where id = 1'
    const outcome = await trials(database).attempt('at', 'conditions', change)
    await end('rollback')
    expect([Object(value)[0], outcome]).toEqual([[{ id: '<1>' }], 'row-locked'])
  })
})

describe.skipIf(!hasServer('postgres'))('in PostgreSQL', () => {
  const create = sharedServer('postgres')
  let pool: Pool
  beforeAll(async () => void (pool = await create('repeats')))
  const fixture = fixtureOf(() => pool, livingPostgres)
  const { database, plain, disturbed } = fixture
  beforeAll(async () => {
    await plain(
      'create table visits (id int primary key, n int); insert into visits values (1, 0)',
      "create function visit(x int) returns int language sql as 'update visits set n = n + 1 returning x'",
      "create function claim(x int) returns int language sql as 'select pg_try_advisory_lock(x)::int'",
      'create sequence places',
      "alter table player alter place set default nextval('places')",
      "create function next_place() returns int return nextval('places')",
    )
    await database.enable(['visits'])
  })
  const rank = "update player set place = nextval('places') where id < 4"
  commonCases(fixture, {
    start: "select setval('places', 1, false)",
    rank,
    undone: 'lockstep.undone',
    age: "undone_at = undone_at - interval '601 seconds'",
  })

  describe.each(modes)('when %s must repeat a statement', (mode) => {
    test.each([
      rank,
      ...['default', 'next_place()', `"nextval"('places')`].map(
        (value) => `update player set place = ${value} where id < 4`,
      ),
    ])('%s leaves a gap in its sequence', async (sql) => {
      const { attempt, runs } = disturbed(sql, ownRow)
      const outcome = await attempt(
        mode,
        'conditions',
        "select setval('places', 1, false)",
        sql,
        places,
      )
      expect([outcome, runs()]).toEqual([[{ place: 4 }, { place: 5 }, { place: 6 }], 2])
    })

    test('one that takes an advisory lock is refused instead', async () => {
      const sql = 'update player set place = claim(id) where id = 2'
      const { attempt, runs } = disturbed(sql, ownRow)
      expect([await attempt(mode, 'conditions', sql), runs()]).toEqual(['row-locked', 1])
    })

    test('the writes of its function are undone', async () => {
      await plain('update visits set n = 0')
      const sql = 'insert into player select 9, visit(id) from player where id between 2 and 2'
      const { attempt, runs } = disturbed(sql, ownRow)
      const outcome = await attempt(mode, 'conditions', sql, 'select n from visits')
      expect([outcome, runs()]).toEqual([[{ n: 1 }], 2])
    })
  })
})

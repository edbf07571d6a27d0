import { warnings } from '@lockstep/testing/warnings'
import { describe, expect, test } from 'vitest'
import { type LivingDatabase, send, trials, undecided } from './living-database.ts'

const dirtyWrite = { code: 'dirty-write', message: expect.stringContaining("Call resolve('") }
let tables = 0

/** An enabled table of three new orders, for which `%` stands in a statement. */
async function orders(database: LivingDatabase) {
  const table = `orders${++tables}`
  const named = (all: readonly string[]) => all.map((sql) => sql.replaceAll('%', table))
  const plain = (...all: readonly string[]) => trials(database).plain(...named(all))
  await plain(
    'create table % (id int primary key, state varchar(9), note varchar(9))',
    "insert into % (id, state) values (1, 'new'), (2, 'new'), (3, 'new')",
  )
  await database.enable([table])
  return {
    table,
    plain,
    hold: (...all: readonly string[]) => trials(database).hold(...named(all)),
    states: async () =>
      Object(await plain('select state from % order by id'))
        .map(Object.values)
        .flat(),
    /** As another process would. */
    recover: (id: string) => database.at(0).finish({ id, evidence: '' }, 'rollback'),
  }
}

const pay = "update % set state = 'paid'"

/** What a branch reports of other writers, and what becomes of it afterwards. */
export function dirtyReportsHold(database: LivingDatabase): void {
  describe('a dirty write', () => {
    reportsLast(database)
    reportsAreComplete(database)
    comparisonsHold(database)
  })

  test.each([
    ['sale/stock', true],
    ['resale/stock', false],
  ])('whether %s is told that sale/db is its own transaction is %s', async (id, isOwn) => {
    const [{ table }, at] = [await orders(database), database.at(0)]
    const [first, second] = [`${table}.sale/db`, `${table}.${id}`]
    const holder = await at.begin({ id: first, timeoutMs: 60_000 })
    await holder.session.query(pay.replace('%', table))
    await holder.changes()
    await holder.prepare()
    const waiter = await at.begin({ id: second, timeoutMs: 60_000 })
    const { code, message } = Object(
      await waiter.session.query(pay.replace('%', table)).catch((error: unknown) => error),
    )
    await waiter.rollback()
    await at.finish({ id: first, evidence: '' }, 'rollback')
    expect([code, message.includes('this very transaction')]).toEqual(['row-locked', isOwn])
  })
}

function reportsLast(database: LivingDatabase): void {
  const markers =
    database.dialect === 'postgres' ? 'lockstep.branch where id' : 'lockstep_branch where branch'

  test.each([
    ['keep', ['paid', 'new', 'paid']],
    ['restore', ['new', 'new', 'new']],
  ] as const)('stays reported for each of its rows, until %s', async (choice, left) => {
    const { plain, hold, states, recover } = await orders(database)
    const { id } = await hold(pay)
    await plain("update % set state = 'held' where id <> 2")
    await expect(recover(id)).rejects.toMatchObject(dirtyWrite)
    await plain(pay)
    await expect(recover(id)).rejects.toMatchObject(dirtyWrite)
    const at = database.at(0)
    expect([await at.prepared(id), await at.endOf({ id, evidence: '' })]).toEqual([[id], 'open'])
    await at.resolve(id, choice)
    expect([await states(), await recover(id)]).toEqual([left, 'rolled-back'])
    expect(await trials(database).plain(`select 1 from ${markers} like 'dirty ${id} %'`)).toEqual(
      [],
    )
  })

  test('holds up no other branch', async () => {
    const { plain, hold, states, recover } = await orders(database)
    const [first, second] = [await hold(`${pay} where id = 1`), await hold(`${pay} where id = 2`)]
    await plain("update % set state = 'held' where id = 1")
    await expect(recover(first.id)).rejects.toMatchObject(dirtyWrite)
    await recover(second.id)
    await database.at(0).resolve(first.id, 'keep')
    expect(await states()).toEqual(['held', 'new', 'new'])
  })

  test('is overwritten whole by restore, although its row could be merged by then', async () => {
    const { plain, hold, recover } = await orders(database)
    const { id } = await hold(`${pay} where id = 1`)
    await plain("update % set state = 'held' where id = 1")
    await expect(recover(id)).rejects.toMatchObject(dirtyWrite)
    await plain(`${pay}, note = 'R7' where id = 1`)
    await database.at(0).resolve(id, 'restore')
    expect(await plain('select state, note from % where id = 1')).toEqual([
      { state: 'new', note: null },
    ])
  })

  test('keeps the new parent of a row that is kept', async () => {
    const { table, plain, hold, recover } = await orders(database)
    await plain(
      'create table %_line (id int primary key, n int, up int, foreign key (up) references % (id) on delete cascade)',
    )
    await database.enable([table, `${table}_line`])
    const { id } = await hold(
      'insert into %_line values (1, 0, 1)',
      "insert into % values (4, 'new', null)",
      'update %_line set up = 4',
    )
    await plain('update %_line set n = 1')
    await expect(recover(id)).rejects.toMatchObject(dirtyWrite)
    await plain('update %_line set n = 0')
    await database.at(0).resolve(id, 'keep')
    expect(await plain('select up from %_line')).toEqual([{ up: 4 }])
  })
}

function reportsAreComplete(database: LivingDatabase): void {
  const [hold1, pay2] = ["update % set state = 'held' where id = 1", `${pay} where id = 2`]

  test('is stored although the undo of another row would violate a constraint', async () => {
    const { plain, hold, states, recover } = await orders(database)
    await plain('create unique index %_note on % (note)', "update % set note = 'a' where id = 3")
    const { id } = await hold(`${pay} where id = 1`, "update % set note = 'b' where id = 3")
    await plain(hold1, "update % set note = 'a' where id = 2")
    await expect(recover(id)).rejects.toMatchObject(dirtyWrite)
    await plain(`${pay} where id = 1`, 'update % set note = null where id = 2')
    await expect(recover(id)).rejects.toMatchObject(dirtyWrite)
    await database.at(0).resolve(id, 'keep')
    expect(await states()).toEqual(['paid', 'new', 'new'])
  })

  test('gains the rows that a later recovery finds', async () => {
    const { plain, hold, states, recover } = await orders(database)
    const { id } = await hold(pay)
    await plain(hold1)
    await expect(recover(id)).rejects.toMatchObject(dirtyWrite)
    await plain(hold1.replace('1', '2'))
    await expect(recover(id)).rejects.toThrow(/the row \(?1.*the row \(?2/)
    await plain(pay2)
    await database.at(0).resolve(id, 'keep')
    expect(await states()).toEqual(['held', 'paid', 'new'])
  })

  test('counts a thousand rows, and keeps them all', async () => {
    const { plain, hold, states, recover } = await orders(database)
    const more = Array.from({ length: 998 }, (_, at) => `(${at + 4}, 'new', null)`)
    await plain(`insert into % values ${more.join()}`)
    const { id } = await hold(pay)
    await plain("update % set state = 'held'")
    await expect(recover(id)).rejects.toThrow('and 996 more')
    await plain(pay)
    await database.at(0).resolve(id, 'keep')
    expect(new Set(await states())).toEqual(new Set(['paid']))
  })

  test('is not resolved by a mistyped choice or branch', async () => {
    const [heard, at] = [warnings(), database.at(0)]
    const { plain, hold, recover } = await orders(database)
    const { id } = await hold(pay)
    await plain(hold1)
    await expect(at.resolve(id, 'Restore' as 'restore')).rejects.toMatchObject({
      code: 'invalid-option',
    })
    await at.resolve(`${id}\n`, 'keep')
    await expect(recover(id)).rejects.toMatchObject(dirtyWrite)
    await at.resolve(id, 'keep')
    expect(heard).toEqual([expect.stringContaining('has no branch')])
  })
}

function comparisonsHold(database: LivingDatabase): void {
  test.each([
    ['columns', 'rolled-back', 'new'],
    ['rows', 'dirty-write', 'closed'],
  ] as const)(
    'of the same value with a note is, by %s, %s',
    async (dirtyWriteCheck, outcome, state) => {
      const { table, plain, states } = await orders(database)
      const close = `update ${table} set state = 'closed'`
      const at = database.at(0, { dirtyWriteCheck })
      const { id, end } = await undecided(at, (session) => send(database, session, close))
      await plain(`${close}, note = 'why'`)
      expect(await end('rollback').catch(({ code }) => code)).toBe(outcome)
      await database.at(0).resolve(id, 'keep')
      expect(await states()).toEqual([state, state, state])
    },
  )

  test('is only a warning if the whole row has its old values again', async () => {
    const heard = warnings()
    const { plain, hold, states, recover } = await orders(database)
    const { id } = await hold(pay)
    await plain("update % set state = 'new' where id < 3")
    expect([await recover(id), await states()]).toEqual(['rolled-back', ['new', 'new', 'new']])
    expect(heard).toEqual([expect.stringContaining('the row')])
  })

  test("is the old value of one of the branch's columns, while another has the new one", async () => {
    const { plain, hold, recover } = await orders(database)
    const { id } = await hold(pay, "update % set note = 'paid'")
    await plain("update % set state = 'new'")
    await expect(recover(id)).rejects.toMatchObject(dirtyWrite)
    await database.at(0).resolve(id, 'keep')
  })

  test('is any change under a trigger that came after the branch', async () => {
    const { plain, hold, recover } = await orders(database)
    const { id } = await hold(pay)
    const trigger = {
      mysql: 'before update on % for each row set new.note = new.state',
      sqlite: 'after update of id on % begin update % set note = new.state; end',
      postgres: 'before update on % for each row execute function %_note()',
    }[database.dialect]
    if (database.dialect === 'postgres')
      await plain(
        'create function %_note() returns trigger language plpgsql as $$ begin new.note := new.state; return new; end $$',
      )
    await plain(`create trigger %_late ${trigger}`, "update % set note = 'a gift'")
    await expect(recover(id)).rejects.toMatchObject(dirtyWrite)
    await database.at(0).resolve(id, 'keep')
  })
}

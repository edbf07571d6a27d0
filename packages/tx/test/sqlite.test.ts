import { DatabaseSync } from 'node:sqlite'
import { describe, expect, onTestFinished, test } from 'vitest'
import { SqliteDatabase } from '../src/deprecated.ts'
import {
  Barrier,
  Coordinator,
  idempotentConsumer,
  LastResource,
  Outbox,
  SqlFences,
  type SqliteSession,
  TccResource,
} from '../src/index.ts'
import { transactionsOf } from '../src/local/transactions-of.ts'
import { MemoryLog, MemoryResource } from './memory-resource.ts'

/** A database with notes. `hooks.after` runs after each statement, and its error is the answer. */
function opened() {
  const client = new DatabaseSync(':memory:')
  client.exec('create table note (text text primary key)')
  onTestFinished(() => client.close())
  const hooks = { after: (_sql: string): void => undefined }
  const database = transactionsOf({
    prepare: (sql) => ({
      all: (...values) => {
        const rows = client.prepare(sql).all(...values)
        // The driver's count of the changed rows is part of the statement before it.
        if (!sql.includes('changes()')) hooks.after(sql)
        return rows
      },
    }),
  })
  const notes = (): readonly unknown[] =>
    client
      .prepare('select text from note order by text')
      .all()
      .map(({ text }) => text)
  return { client, database, notes, hooks }
}

const note = (session: SqliteSession, text: string): Promise<unknown> =>
  session.query('insert into note values (?)', [text])

test('after an error that ended the transaction, no further statement commits alone', async () => {
  const { database, notes } = opened()
  const running = database.transaction(60_000, async (session) => {
    await session.query("insert or rollback into note values ('a'), ('a')").catch(() => undefined)
    await note(session, 'alone')
  })
  await expect(running).rejects.toThrow('UNIQUE')
  expect(notes()).toEqual([])
})

test('work that never ends loses its turn', async () => {
  const { database, notes } = opened()
  const stuck = database.transaction(10, (session) =>
    note(session, 'stuck').then(() => new Promise(() => undefined)),
  )
  const next = database.transaction(60_000, (session) => note(session, 'next'))
  await expect(stuck).rejects.toMatchObject({ code: 'timed-out' })
  await next
  expect(notes()).toEqual(['next'])
})

test('a barrier alone runs a request once, and refuses a request after its undoing', async () => {
  const { database, notes } = opened()
  const fences = new SqlFences(database)
  await fences.create()
  const barrier = new Barrier(fences)
  const run = (key: string, text: string) =>
    barrier.run(key, (session) => note(session, text).then(() => text))
  expect(await Promise.all([run('k', 'first'), run('k', 'second')])).toEqual(['first', 'first'])
  await barrier.undo('late', (session) => note(session, 'nothing to undo'))
  await expect(run('late', 'late')).rejects.toMatchObject({ code: 'suspended' })
  for (const text of ['undone', 'undone again'])
    await barrier.undo('k', (session) => note(session, text))
  expect(notes()).toEqual(['first', 'undone'])
})

test('each consumer handles a message of an outbox once, although it comes twice', async () => {
  const outbox = new Outbox(opened().database)
  const { database, notes } = opened()
  const fences = new SqlFences(database)
  await Promise.all([outbox.create(), fences.create()])
  const consumers = ['a', 'b'].map((name) =>
    idempotentConsumer(fences, name, (session, { id }) => note(session, `${name} ${id}`)),
  )
  await outbox.transaction(60_000, (_, send) => send({ id: 'paid', topic: 'orders', body: null }))
  await outbox.publishOnce(async (message) => {
    for (const consume of [...consumers, ...consumers]) await consume(message)
  })
  expect(notes()).toEqual(['a paid', 'b paid'])
})

test('what was tried is found by recovery, and cancelled', async () => {
  const { database, notes } = opened()
  const fences = new SqlFences(database)
  await fences.create()
  const cancel = (session: SqliteSession): Promise<unknown> => note(session, 'cancelled')
  const resource = new TccResource(fences, { note: { try: note, confirm: note, cancel } })
  await (await resource.begin({ id: 'part 1', timeoutMs: 60_000 })).session.note('tried')
  expect(await resource.prepared('part')).toEqual(['part 1'])
  await resource.finish({ id: 'part 1', evidence: '' }, 'rollback')
  expect(notes()).toEqual(['cancelled', 'tried'])
})

test('the adapter of earlier releases still works', async () => {
  const { client, notes } = opened()
  await new Outbox(new SqliteDatabase(client)).transaction(60_000, (session) =>
    note(session, 'old'),
  )
  expect(notes()).toEqual(['old'])
})

async function withLastResource() {
  const sqlite = opened()
  const resources = {
    last: new LastResource(sqlite.database),
    rival: new LastResource(opened().database),
    other: new MemoryResource(),
  }
  await Promise.all([resources.last.create(), resources.rival.create()])
  const log = new MemoryLog()
  const coordinator = await Coordinator.open({
    name: 'test',
    resources,
    log,
    recoverEveryMs: 60_000,
    patienceMs: 20,
  })
  onTestFinished(() => coordinator.close())
  await coordinator.recover()
  const run = () =>
    coordinator.run(async (global) => {
      await note(await global.on('last'), 'written')
      ;(await global.on('other')).write()
    })
  const state = (): readonly unknown[] => [...sqlite.notes(), ...resources.other.ends.values()]
  return { ...sqlite, resources, log, coordinator, run, state }
}

describe('a last resource', () => {
  test('keeps its marker while the transaction is open, and for a week after that', async () => {
    const { run, state, coordinator, client, database } = await withLastResource()
    await run()
    expect(state()).toEqual(['written', 'committed'])
    const markersAfter = async (days: number): Promise<number> => {
      client.exec(`update lockstep_marker set changed = changed - ${days * 86_400}`)
      await new LastResource(database).prepared('')
      return client.prepare('select * from lockstep_marker').all().length
    }
    expect(await markersAfter(100)).toBe(1)
    expect(await coordinator.recover()).toMatchObject({ last: { rolledBack: 0 } })
    expect([await markersAfter(6), await markersAfter(2)]).toEqual([1, 0])
  })

  test('removes old markers again and again, and not only at its start', async () => {
    const { run, coordinator, client, resources } = await withLastResource()
    await run()
    await coordinator.recover()
    client.exec('update lockstep_marker set changed = 0')
    for (let searches = 0; searches < 100; searches++) await resources.last.prepared('')
    expect(client.prepare('select * from lockstep_marker').all()).toEqual([])
  })

  test('rolls back the others if it cannot commit', async () => {
    const { run, state, client, log } = await withLastResource()
    client.exec(`drop table note; create table word (text primary key);
      create table note (text references word deferrable initially deferred)`)
    await expect(run()).rejects.toMatchObject({ code: 'rolled-back' })
    expect([state(), log.decisions.size]).toEqual([['rolled-back'], 0])
  })

  test.each([
    ['commit', ['written', 'committed']],
    ['insert into lockstep_marker', ['rolled-back']],
  ])('leaves the others in doubt while it is away after its %s', async (last, end) => {
    const { run, state, hooks, coordinator, resources, log } = await withLastResource()
    let isAway = false
    hooks.after = (sql) => {
      isAway ||= sql.startsWith(last)
      if (isAway && !sql.startsWith('begin')) throw new Error('away')
    }
    await expect(run()).rejects.toMatchObject({ code: 'outcome-unknown' })
    await coordinator.recover()
    expect(resources.other.open.size).toBe(1)
    const blind = Coordinator.open({ name: 'test', resources: { other: resources.other }, log })
    await expect(blind).rejects.toThrow("waits for the resource 'last'")
    hooks.after = () => undefined
    await coordinator.recover()
    expect([state(), log.decisions.size]).toEqual([end, 0])
  })

  test('cannot commit after recovery has found no marker', async () => {
    const { resources, notes } = await withLastResource()
    expect(await resources.last.endOf({ id: 'late', evidence: '' })).toBe('rolled-back')
    const part = await resources.last.begin({ id: 'late', timeoutMs: 60_000 })
    await note(part.session, 'late')
    await expect(part.commit()).rejects.toMatchObject({ code: 'suspended' })
    expect(notes()).toEqual([])
  })

  test('is rolled back with all others if the log fails', async () => {
    const { run, state, log } = await withLastResource()
    log.onSave = () => {
      throw new Error('the disk is full')
    }
    await expect(run()).rejects.toMatchObject({ code: 'log-failed' })
    expect(state()).toEqual(['rolled-back'])
  })

  test('is the only one in its transaction', async () => {
    const { coordinator } = await withLastResource()
    const running = coordinator.run((global) =>
      Promise.all([global.on('last'), global.on('rival')]),
    )
    await expect(running).rejects.toThrow("only one last resource, not 'last' and 'rival'")
  })
})

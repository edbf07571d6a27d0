import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { systemClock } from '@lockstep/process'
import { inDirectory } from '@lockstep/servers'
import { warnings } from '@lockstep/testing/warnings'
import { expect, onTestFinished, test, vi } from 'vitest'
import { DurableSql } from '../src/internal.ts'
import { withLiterals } from '../src/sql/postgres-commit.ts'

test('only placeholders become literals, and a value is never read again', () => {
  const kept = String.raw`'$1' 'it''s $1' E'\' $1' "$1" $$ $1 $$ $a$ $1 $$ $a$ /* $1 */ a$1 -- $1`
  const values = ["$2 '", '$&', ...Array.from({ length: 8 }, (_, at) => `${at + 3}`)]
  expect(withLiterals(`$1::text, $2, $10, $11 ${kept}`, values)).toBe(
    `'$2 '''::text, '$&', '10', $11 ${kept}`,
  )
})

test('SQLite syncs a durable write, and the application keeps its own setting', async () => {
  const client = new DatabaseSync(':memory:')
  client.exec('pragma synchronous = off')
  const sql = 'select synchronous from pragma_synchronous'
  expect((await new DurableSql(client, { table: 't' }).query(sql)).rows).toEqual([
    { synchronous: '3' },
  ])
  expect(client.prepare(sql).get()).toEqual({ synchronous: 0 })
})

test.for([true, false])(
  'a transaction is refused before the write; the client tells: %s',
  async (tells) => {
    const real = new DatabaseSync(':memory:')
    const client = tells ? real : { prepare: real.prepare.bind(real), exec() {}, close() {} }
    const write = (checksServer: boolean) =>
      new DurableSql(client, { table: 't', checksServer }).query('insert into t values (1)')
    real.exec('create table t (n); begin')
    await expect(write(true)).rejects.toMatchObject({ code: 'unsupported-client' })
    await write(false)
    real.exec('commit')
    await write(true)
    expect(real.prepare('select count(*) as count from t').get()).toEqual({ count: 2 })
  },
)

test('a write takes one round trip, and a setting that has changed is noticed after 10 s', async () => {
  let [now, fsync, sent] = [0, 'on', 0]
  const clock = vi.spyOn(systemClock, 'elapsed').mockImplementation(() => now)
  onTestFinished(() => clock.mockRestore())
  const query = async () => (sent++, { rows: [{ version: '15.1', fsync }] })
  const database = new DurableSql(
    { totalCount: 0, query, connect: query },
    { table: 't', checksServer: true },
  )
  await database.query('mine')
  ;[now, fsync, sent] = [9_999, 'off', 0]
  await database.query('mine')
  expect(sent).toBe(1)
  now = 10_000
  await expect(database.query('mine')).rejects.toThrow('fsync = off')
  fsync = 'on'
  await database.query('mine')
})

test('by default a risk causes one warning and no further round trip, and a strict store still refuses it', async () => {
  const clock = vi.spyOn(systemClock, 'elapsed').mockReturnValue(0)
  onTestFinished(() => clock.mockRestore())
  const heard = warnings()
  let [fsync, sent] = ['off', 0]
  const query = async () => (
    sent++, { rows: [{ version: '15.1', fsync, name: 't', flaw: 'unlogged' }] }
  )
  const pool = { totalCount: 0, query, connect: query }
  const write = (checksServer?: boolean) =>
    new DurableSql(pool, { table: 't', checksServer }).query('mine')
  await write(false)
  expect(heard).toEqual([])
  await write()
  sent = 0
  await write()
  expect([sent, heard]).toEqual([
    1,
    [expect.stringContaining('fsync = off'), expect.stringContaining('unlogged')],
  ])
  await expect(write(true)).rejects.toMatchObject({ code: 'unsupported-server' })
  fsync = 'on'
  await expect(write(true)).rejects.toMatchObject({ code: 'unsupported-server' })
})

test('SQLite is refused while the application iterates a write, but not a read', async () => {
  const client = new DatabaseSync(':memory:')
  client.exec('create table t (n); insert into t values (1), (2)')
  const write = () => new DurableSql(client, { table: 't' }).query('insert into t values (3)')
  const writing = client.prepare('update t set n = n + 1 returning n').iterate()
  writing.next()
  await expect(write()).rejects.toMatchObject({ code: 'unsupported-client' })
  writing.return?.()
  const reading = client.prepare('select n from t').iterate()
  reading.next()
  await write()
  reading.return?.()
})

test('SQLite is checked and synced in the file that holds the table', () =>
  inDirectory(async (directory) => {
    const client = new DatabaseSync(':memory:')
    client.prepare('attach ? as other').run(join(directory, 'other.db'))
    client.exec(`create temp table brief (n); create table other.t (n);
      pragma other.journal_mode = memory; pragma other.synchronous = off`)
    client.function(
      'level',
      () => client.prepare('pragma other.synchronous').get()!['synchronous']!,
    )
    const level = (table: string) =>
      new DurableSql(client, { table, checksServer: true }).query('select level() as n')
    try {
      for (const table of ['brief', 'temp.brief'])
        await expect(level(table)).rejects.toThrow('temporary')
      for (const table of ['t', 'other.t'])
        await expect(level(table)).rejects.toThrow('journal_mode = memory')
      client.exec('pragma other.journal_mode = delete')
      expect(Number((await level('t')).rows[0]?.['n'])).toBe(3)
      expect(client.prepare('pragma other.synchronous').get()).toEqual({ synchronous: 0 })
    } finally {
      client.close()
    }
  }))

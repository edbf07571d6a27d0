/** In PostgreSQL, sagas that write at the same time share a statement. The service tests run those statements. */
import { systemClock } from '@lockstep/process'
import { expect, test } from 'vitest'
import { emptyInbox } from '../../src/sql-sagas/row.ts'
import { SagaTable } from '../../src/sql-sagas/saga-table.ts'
import { listOf } from '../../src/sql-sagas/statements.ts'

const rowOf = (id: string, input = '', result = '') => ({
  id,
  run: `run/${id}`,
  plan: 'plan',
  origin: { saga: 'order', steps: [], signals: [], input },
  state: 'running',
  due: 0,
  progress: { startedAt: 1, results: { a: result }, inFlight: [], wakes: [] },
  owner: 'me',
  version: 1,
  inbox: emptyInbox,
  pokes: 0,
})

/** A table on a database that writes every saga but `taken`, and has no rows to read. */
function opened() {
  const batches: unknown[][] = []
  const run = async (_, values) => {
    const json = values.find((value) => value.startsWith('['))
    if (json === undefined) return { rows: [] }
    const rows = JSON.parse(json)
    batches.push(values.map((value) => (value === json ? rows.map(({ id }) => id) : value)))
    return { rows: rows.filter(({ id }) => id !== 'taken') }
  }
  return { batches, table: new SagaTable({ isPostgres: true, run }, 'shop', 'me', systemClock) }
}

test('each saga of a batch hears whether it was written', async () => {
  const { table, batches } = opened()
  const rows = ['a', 'taken', 'b'].map((id) => rowOf(id))
  expect(await Promise.all(rows.map((row) => table.insert(row)))).toEqual([
    rows[0],
    undefined,
    rows[2],
  ])
  expect(await Promise.all(rows.map((row) => table.save(row)))).toEqual([true, false, true])
  expect(batches).toEqual([
    ['shop', ['a']],
    ['shop', ['taken', 'b']],
    [['a'], 'run/a', 'me'],
    [['taken', 'b'], 'run/taken run/b', 'me'],
  ])
})

test('a batch ends at a megabyte of inputs and results', async () => {
  const { table, batches } = opened()
  const large = 'x'.repeat(200_000)
  await Promise.all(['a', 'b', 'c', 'd'].map((id) => table.insert(rowOf(id, large, large))))
  expect(batches.map(([, ids]) => ids)).toEqual([['a'], ['b', 'c'], ['d']])
})

test('an empty list is valid SQL, which SQLite alone would not demand', () => {
  expect([listOf([]), listOf(['a', 'b'])]).toEqual(["('')", '(?, ?)'])
})

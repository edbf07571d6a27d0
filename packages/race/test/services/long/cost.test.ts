import { hasServer } from '@lockstep/servers'
import { describe, expect, test } from 'vitest'
import { race } from '../../../src/race.ts'
import { nothingFound, undecided, violated } from '../../outcomes.ts'

const post = (body) => ({ request: 'POST /', body })
const reads = Array.from({ length: 12 }, (_, id) => `select id from setting where id = ${id + 2}`)
const bump = (id) => `update counter set n = n + 1 where id = ${id}`
const lostUpdate = [
  'select n from counter where id = 1',
  ...reads,
  'update counter set n = $ + 1 where id = 1',
]

function search(statements, file = {}, options = {}) {
  return race(
    {
      directory: import.meta.dirname,
      start: `"${process.execPath}" sql-service.ts`,
      schema: '../footprint.sql',
      requests: [post(statements), post(statements)],
      settleMs: 300,
      ...file,
    },
    { replays: 1, ...options },
  )
}

describe.skipIf(!hasServer('mariadb'))('a search on MariaDB or MySQL', { timeout: 300_000 }, () => {
  test.each([
    ['alone', [...reads, bump(1), bump(2)]],
    ['in a transaction', ['begin', ...reads, `${bump(1)}; ${bump(2)}`, 'commit']],
  ])('spends at most 20 schedules on twelve irrelevant reads %s', async (_, statements) => {
    const result = await search(statements)
    expect(result).toMatchObject(nothingFound)
    expect(result.coverage.schedules).toBeLessThanOrEqual(20)
  })

  test('preempts before each read where the requests share a process', async () => {
    const { coverage } = await search([...reads, bump(1)], { replicas: 1, bound: 1 })
    expect(coverage.schedules).toBeGreaterThan(24)
  })

  test('finds a lost update in a big table, across irrelevant reads', async () => {
    const statements = [
      'select name from big where id = 5',
      ...reads,
      "update big set name = '$!' where id = 5",
    ]
    expect(await search(statements)).toMatchObject(violated)
  })

  test('replays a plan of 0.4.0 that preempts before an irrelevant read', async () => {
    const shape = 'select n from counter where id = ?'
    const replay = [{ after: { actor: 0, shape, occurrence: 1 }, actor: 1, shape: 'start' }]
    expect(await search(lostUpdate, {}, { replay })).toMatchObject(violated)
  })

  test('doubts a function that reads and then writes', async () => {
    expect(await search(['select * from numbered'])).toMatchObject(undecided('procedure'))
  })

  test('accuses nobody of what an unnoticed write has left', async () => {
    const file = {
      schema: 'merged.sql',
      keep: ['merged'],
      invariant: 'select count(*) <= 20 from part',
    }
    const schema = ['../footprint.sql', file.schema]
    const result = await search([bump(1), 'insert into merged values (1)'], { ...file, schema })
    expect(result).toMatchObject(nothingFound)
  })

  test('gives the setup the same ids after one replica has crashed', async () => {
    const statements = [
      'select id from invoice where id = 1',
      'update invoice set no = no + 1 where id = $',
      bump(1),
    ]
    const file = {
      setup: [post(['insert into invoice (no) values (0)'])],
      invariant: 'select (select sum(no) from invoice) = sum(n) from counter',
      faults: ['crash'],
    }
    const { finding } = await search(statements, file, { replays: 3 })
    expect(finding).toMatchObject({ fault: 'crash', replaysFailed: 3 })
  })
})

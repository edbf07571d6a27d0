import { describe, expect, test } from 'vitest'
import { raceReport } from '../../../src/index.ts'
import { nothingFound, outline, undecided, violated } from '../../outcomes.ts'
import { allDone, atMostOne, exactly, one, searchQueue, two, hasStores } from '../queue.ts'

const redeliver = { requests: one('send'), invariant: exactly(1), faults: ['redeliver'] }
const early = { requests: one('early'), invariant: atMostOne, requestTimeoutMs: 3_000 }
const stopped = (queue) => ({ ...violated, finding: { type: 'stopped-listener', queue } })

const hasServers = hasStores()

describe.skipIf(!hasServers)('workers behind Redis', () => {
  test.each([
    ['a race between the consumers of a stream', 'stream racy', { invariant: atMostOne }, violated],
    ['a consumer that survives a failure', 'stream insist', early, nothingFound],
    ['a poller that survives a failure', 'polled-list insist', early, nothingFound],
    ['a consumer that a failure stops', 'stream insist stops', early, stopped('sales')],
    ['a poller that a failure stops', 'polled-list insist stops', early, stopped('jobs')],
    [
      'a consumer that is absent in a serial run too',
      'stream poison stops',
      early,
      undecided('stuck'),
    ],
    ['a redelivery that is recognized', 'stream once', { ...redeliver, replicas: 2 }, nothingFound],
    [
      'a crash of a worker, whose entry nobody claims',
      'stream insert',
      { ...redeliver, faults: ['crash'], invariant: atMostOne, bound: 1 },
      nothingFound,
    ],
  ])('%s', async (_, worker, file, expected) => {
    const result = await searchQueue(worker, file)
    expect({ ...result, report: raceReport(result) }).toMatchObject(expected)
  })

  test('a redelivered entry is a step, and the report marks both writes', async () => {
    const result = await searchQueue('stream insert', redeliver)
    expect(outline(result.finding.steps).join()).toBe(
      'A XADD,B XREADGROUP,B insert,B XACK,B XREADGROUP,B insert,B XACK',
    )
    expect(raceReport(result, { width: 300 })).toMatch(
      /step 3 was delivered again in step 6.*steps 4 and 7/,
    )
  })

  test('a request that times out at a held statement is a doubt, and no finding', async () => {
    const after = { actor: 0, shape: 'select stock from item', occurrence: 1 }
    const replay = [{ after, actor: 1, shape: 'start' }]
    const file = { requests: two('impatient'), invariant: allDone }
    const result = await searchQueue('list insert', file, { replay })
    expect(result).toMatchObject(undecided('client-timeout'))
  })
})

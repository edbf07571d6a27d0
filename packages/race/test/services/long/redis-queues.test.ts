import { hasServer } from '@lockstep/servers'
import { describe, expect, test } from 'vitest'
import { raceReport } from '../../../src/index.ts'
import { nothingFound, outline, undecided, violated } from '../../outcomes.ts'
import { allDone, atMostOne, exactly, one, searchQueue, two } from '../queue.ts'

const redeliver = { requests: one('send'), invariant: exactly(1), faults: ['redeliver'] }
const early = { requests: one('early'), invariant: atMostOne, requestTimeoutMs: 3_000 }
const stopped = (queue) => ({ ...violated, finding: { type: 'stopped-listener', queue } })
const counted = { requests: two('counted'), invariant: exactly(2) }

const hasServers = hasServer('mariadb') && hasServer('redis')

describe.skipIf(!hasServers)('workers behind Redis, on MariaDB or MySQL', () => {
  test.each([
    ['a race between the consumers of a stream', 'stream racy', { invariant: atMostOne }, violated],
    [
      'a race between the pollers of a list',
      'polled-list racy',
      { invariant: atMostOne },
      violated,
    ],
    [
      'a race after the responses, with one late write',
      'async racy-and-late',
      { invariant: 'select stock >= 0 from item' },
      { ...violated, doubts: [] },
    ],
    [
      'a late write where work may also end',
      'async first-and-late',
      { requests: ['POST /send/1', 'POST /send/2'], invariant: exactly(1), refusal: 'sold out' },
      { ...nothingFound, coverage: { background: [] } },
    ],
    [
      'a job that overtakes its row',
      'list finish',
      { requests: one('early'), invariant: allDone },
      violated,
    ],
    [
      'a job that follows its row',
      'list finish',
      { requests: two('late'), bound: 1 },
      nothingFound,
    ],
    [
      'a poller on the shared connection',
      'polled-list marked',
      { invariant: exactly(2), bound: 1 },
      { ...nothingFound, coverage: { background: [] } },
    ],
    [
      'a worker that needs a replica of its own',
      'stream marked',
      { ...counted, requests: one('counted'), invariant: exactly(1) },
      { ...nothingFound, coverage: { replicas: 2 } },
    ],
    [
      'such a worker in a file that fixes the replicas',
      'stream marked',
      { ...counted, replicas: 1, bound: 1 },
      undecided('shared-connection'),
    ],
    [
      'a request that waits for its worker',
      'list insert',
      { requests: two('waits'), bound: 0 },
      nothingFound,
    ],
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
    [
      'the jobs of setup and after',
      'list insert',
      { setup: ['POST /send/1'], after: ['POST /send/2'], invariant: exactly(4), bound: 0 },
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
    const result = await searchQueue('async insert', file, { replay })
    expect(result).toMatchObject(undecided('client-timeout'))
  })

  test('a plan of 0.4, which has no deliveries, fails again', async () => {
    const shape = 'select stock from item'
    const replay = [{ after: { actor: 2, shape, occurrence: 1 }, actor: 3, shape }]
    const result = await searchQueue('list racy', { invariant: atMostOne }, { replay })
    expect(result).toMatchObject({ ...violated, doubts: [] })
  })

  test('so does one in which a worker feeds another queue', async () => {
    const shape = 'select stock from item'
    // As 0.4.0 saved it.
    const replay = [
      { after: { actor: 0, shape: 'LPUSH jobs', occurrence: 1 }, actor: 2, shape: 'LPUSH checked' },
      { after: { actor: 3, shape, occurrence: 1 }, actor: 4, shape },
    ]
    const result = await searchQueue('two-lists racy', { invariant: atMostOne }, { replay })
    expect(result).toMatchObject({ ...violated, doubts: [] })
  })
})

import { once } from 'node:events'
import { createServer } from 'node:http'
import { hasServer } from '@lockstep/servers'
import { describe, expect, onTestFinished, test } from 'vitest'
import { nothingFound, outline, undecided, violated } from '../../outcomes.ts'
import { book } from '../booking.ts'

describe.skipIf(!hasServer('mariadb') || !hasServer('redis'))('on MariaDB or MySQL', () => {
  test.each([
    [
      'a wait for a lock that times out in a pause',
      'times-out',
      { faults: ['pause'], pauseMs: 1_500 },
      violated,
    ],
    ['a stored procedure', 'procedure', {}, undecided('procedure')],
    [
      'a watchdog that outlives its request',
      'leaves-watchdog',
      {},
      { ...nothingFound, coverage: { background: [expect.stringContaining('EVAL')] } },
    ],
    [
      'an invariant that gives NULL',
      'racy',
      { invariant: 'select max(note) = 1 from audit' },
      undecided('invariant-unknown'),
    ],
  ])('%s', async (_, route, file, expected) => {
    expect(await book(route, file)).toMatchObject(expected)
  })

  test('a call past the proxies makes it undecided, unless the file names the port', async () => {
    const payment = createServer((_, response) => response.end()).listen(0, '127.0.0.1')
    onTestFinished(() => void payment.close())
    await once(payment, 'listening')
    const { port } = payment.address()
    const env = { PAYMENT_URL: `http://127.0.0.1:${port}` }
    expect(await book('calls-out', { env })).toMatchObject(undecided('unseen-traffic'))
    expect(await book('calls-out', { env, otherPorts: [port] })).toMatchObject(nothingFound)
  })

  test('a replay repeats the steps, waits before one, and is undecided on other code', async () => {
    const file = { faults: ['expire'] }
    const { plan, steps } = (await book('locked', file)).finding
    const seen = []
    const breakpoint = { step: 4, wait: async (before) => void seen.push(outline(before)) }
    const again = await book('locked', file, { replay: plan, breakpoint })
    expect(outline(again.finding.steps)).toEqual(outline(steps))
    expect(seen).toEqual([['A SET', 'A select', 'A expire']])
    expect(await book('atomic', file, { replay: plan })).toMatchObject(undecided('left-plan'))
  })
})

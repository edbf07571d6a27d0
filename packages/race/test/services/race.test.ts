import { hasServer } from '@lockstep/servers'
import { describe, expect, test } from 'vitest'
import { raceReport } from '../../src/index.ts'
import { nothingFound, outline, undecided, violated } from '../outcomes.ts'
import { book } from './booking.ts'

const hasServers = hasServer('mariadb') && hasServer('redis')

describe.skipIf(!hasServers)('a search on MariaDB or MySQL', () => {
  test('finds a lost update with one preemption, and without an invariant', async () => {
    const { verdict, finding, coverage } = await book('racy', { invariant: undefined })
    expect(verdict).toBe('violated')
    expect(finding).toMatchObject({ type: 'not-serial', preemptions: 1, replaysFailed: 2 })
    expect(finding.differences).toEqual([
      { type: 'count', name: 'bookings', found: '2', serial: ['1'] },
    ])
    expect(outline(finding.steps).join()).toBe(
      'A select,B select,B update,B insert,A update,A insert',
    )
    expect(coverage.uncompared).toEqual(['bookings.code', 'bookings.id'])
  })

  test('does not accuse a locking read under faults, and counts those that applied', async () => {
    const result = await book('transactional', {
      faults: ['crash', 'lost-reply', 'disconnect', 'expire'],
      bound: 1,
    })
    expect(result).toMatchObject(nothingFound)
    // Either request can go first, with four statements. The other then has two.
    expect(result.coverage.faults).toEqual({
      crash: 12,
      'lost-reply': 12,
      disconnect: 12,
      expire: 0,
    })
  })
})

describe.skipIf(!hasServers)('a search', () => {
  test('breaks a spin lock by its expiry alone', async () => {
    const result = await book('locked', { faults: ['expire'] })
    expect(result).toMatchObject({ ...violated, finding: { fault: 'expire', preemptions: 0 } })
  })

  test('reports a deadlock although the invariant holds, and says how to accept it', async () => {
    const result = await book('deadlocks', { bound: 1 })
    expect(result).toMatchObject({ ...violated, finding: { type: 'failed-request' } })
    expect(result.coverage.schedules).toBeGreaterThan(result.finding.schedule)
    expect(raceReport(result, { width: 200 })).toMatch(
      /did not retry it: 1213 [^]*"tolerate": \["deadlock"\]/,
    )
  })

  test('confirms a crash with a real kill', async () => {
    const { finding } = await book('atomic', { faults: ['crash'] })
    expect(outline(finding.steps)).toEqual(['A update', 'A crash', 'B update', 'A restart'])
  })

  test('is undecided if the requests are refused with status 200', async () => {
    expect(await book('refuses')).toMatchObject(undecided('no-effect'))
  })

  test('is undecided if it is cut short', async () => {
    expect(await book('locked', { timeLimitMs: 1 })).toMatchObject(undecided('time-limit'))
  })
})

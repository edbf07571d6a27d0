import { expect, test } from 'vitest'
import { EventQueue } from '../../src/scheduling/event-queue.ts'
import { RunClock } from '../../src/scheduling/run-clock.ts'

test('events run by time, then by rank, and then as they were added', async () => {
  const clock = new RunClock(0, { at: 0 })
  const queue = new EventQueue(clock)
  // So many events that their count would spill over into a rank that is too narrow.
  const events = Array.from({ length: 2_000 }, (_, id) => ({
    id,
    at: 2 - (id % 3),
    rank: [2, undefined, 1, 0][id % 4],
  }))
  const ran: number[] = []
  for (const { id, at, rank } of events) queue.add(at, () => void ran.push(id), rank)
  queue.add(3, () => void (clock.setting = { lag: 0 }))
  await queue.run()
  const expected = events.toSorted((a, b) => a.at - b.at || (a.rank ?? 0) - (b.rank ?? 0))
  expect(ran).toEqual(expected.map(({ id }) => id))
})

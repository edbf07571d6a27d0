import { test } from 'vitest'
import { labNamed, labs } from '../../src/areas.ts'
import { liveLessonCases, playLive, sample, timeout } from './live-lesson-cases.ts'

test('the sample has a lesson of each lab', ({ expect }) => {
  expect([...new Set(sample.map(({ lab }) => lab))]).toEqual(labs)
})

liveLessonCases(sample)

test.concurrent('a run that misses the violation of its simulation is undecided', {
  timeout,
}, async (context) => {
  const { scenario } = labNamed('lock').experiments.find(({ id }) => id === 'lock-late-answer')
  // Only the simulator holds messages back.
  const faults = [{ at: 200, do: 'hold', from: 'redis', to: 'n1', for: 330 }]
  const { latest } = await playLive({ ...scenario, faults, quietMs: 100 }, false, context)
  context.expect(latest.judged?.verdict).toMatchObject({ is: 'unknown', by: 'one holder' })
})

import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { heartbeat } from '../src/grading/heartbeat.ts'
import { coverageText, readGraderMessage, Watchdog } from '../src/internal.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

test.for([
  ['extended', ['silent']],
  ['seeds', ['too-slow', 'silent']],
] as const)('eleven minutes in the stage %s, and then silence, raise %j', ([stage, expected]) => {
  const alarms = new Set<string>()
  const watchdog = new Watchdog((why) => alarms.add(why))
  const beat = heartbeat((progress) => watchdog.feed(progress))
  for (let second = 0; second < 660; second++) {
    beat({ stage, done: 0, of: 1 })
    vi.advanceTimersByTime(1_000)
  }
  vi.advanceTimersByTime(10_000)
  watchdog.stop()
  expect([...alarms]).toEqual(expected)
})

test('many fast runs send one message for each change of progress', () => {
  const sent: number[] = []
  const beat = heartbeat(({ done }) => sent.push(done))
  for (let run = 0; run < 300; run++)
    beat({ stage: 'extended', done: Math.floor(run / 100), of: 3 })
  expect(sent).toEqual([0, 1, 2])
})

const extended = { runs: 2e6, steps: 3e7, faults: { losses: 4e6, crashes: 0 } }

test('the page accepts the report of millions of steps', () => {
  const tried = { scenarios: 1, inputs: 0, seeds: 1, firstSeed: 1, extended }
  const report = { result: 'passed', tried, output: [] }
  expect(readGraderMessage(JSON.stringify({ report }))).toMatchObject({ report })
})

test('only the faults that happened are named', () => {
  expect(coverageText(extended, 'en')).toMatch(/: lost messages 4,000,000$/)
})

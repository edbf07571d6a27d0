import { expect, test } from 'vitest'
import { type FileOutcome, type TestOutcome, verdictOf } from './verdict.ts'

const file = 'a.test.ts'
const failures = [{ file, tests: ['listed'], reason: 'The old result was wrong.' }]
const ran = (...tests: readonly TestOutcome[]): FileOutcome[] => [{ file, tests, errors: [] }]
const listed: TestOutcome = { name: 'listed', state: 'failed' }

test('an expected failure counts neither as passed nor as failed', () => {
  const outcomes = ran(listed, { name: 'b', state: 'passed' }, { name: 'c', state: 'skipped' })
  expect(verdictOf(outcomes, failures, [file])).toEqual({
    passed: 1,
    skipped: 1,
    expected: 1,
    problems: [],
  })
})

test.for([
  ['an unexpected failure', ran(listed, { name: 'other', state: 'failed' })],
  ['an expected failure that passes', ran({ ...listed, state: 'passed' })],
  ['an expected failure that times out', ran({ ...listed, state: 'unfinished' })],
  ['an expected failure that does not exist', ran()],
  ['an error in a hook', [{ file, tests: [listed], errors: ['no server'] }]],
] as const)('%s fails the run', ([, outcomes]) => {
  expect(verdictOf(outcomes, failures, [file]).problems).toHaveLength(1)
})

test('a listed file may be in another shard, but must be public', () => {
  expect(verdictOf([], failures, [file]).problems).toEqual([])
  expect(verdictOf([], failures, []).problems).toHaveLength(1)
})

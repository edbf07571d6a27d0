import { run } from '@lockstep/sim'
import { expect, test } from 'vitest'
import { Program } from '../../src/answer/program.ts'
import { challengeOf, graded } from '../graded.ts'
import { optimizations } from './optimizations.ts'
import { recoveries } from './recoveries.ts'
import { shortcuts } from './shortcuts.ts'
import { unusualStructures } from './unusual-structures.ts'

const all = [...shortcuts, ...optimizations, ...recoveries]
const isLong = process.env['LOCKSTEP_LONG'] === '1'
/** Each takes about a second, so a short run tries one or two for each family of scenarios. */
const sample =
  /running sync|running query|adds up the votes|believes|every hour|stops 60|last 20|idle|none is|as many|moment after|slow write|two attempts|older copy/
const tried = all.filter(([, mistake]) => isLong || sample.test(mistake))
const solved = isLong ? [...new Set(all.map(([id]) => id))] : ['at-most-once', 'primary-backup']

test.for(tried)('%s is unsafe under every seed: %s', async ([id, , code]) => {
  expect((await graded(id, code, 0)).result).toBe('unsafe')
})

test.for(unusualStructures.filter(([id]) => isLong || id === 'paxos'))(
  '%s passes if it %s',
  async ([id, , code]) => {
    expect((await graded(id, code, 3)).result).toBe('passed')
  },
)

// Grading skips a scenario that the solution fails too, so a passing solution does not show this.
test.for(solved)('no generated scenario of %s is unsafe for its solution', async (id) => {
  const challenge = challengeOf(id)
  const program = new Program(challenge.solution)
  const generation = challenge.runsOf(program).generate?.()
  const failed = new Set<string>()
  let count = 0
  for (let next = generation?.next(); next?.done === false; count++) {
    const ended = await run(challenge.labOf(program), next.value, { stepsMax: 40_000 })
    for (const verdict of ended.verdicts) if (verdict.is === 'violated') failed.add(verdict.by)
    next = generation?.next(ended)
  }
  expect([...failed].filter((by) => by !== 'progress' && by !== 'liveness')).toEqual([])
  expect([count > 300, program.mistake]).toEqual([true, undefined])
})

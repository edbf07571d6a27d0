import { run } from '@lockstep/sim'
import { expect, test } from 'vitest'
import { Program } from '../../src/answer/program.ts'
import { challengeOf, graded } from '../graded.ts'
import { optimizations } from './optimizations.ts'
import { recoveries } from './recoveries.ts'
import { shortcuts } from './shortcuts.ts'
import { unusualStructures } from './unusual-structures.ts'

const all = [...shortcuts, ...optimizations, ...recoveries]
/** Each takes about a second, so the sample has one or two for each family of scenarios. */
const sample =
  /running sync|running query|adds up the votes|believes|every hour|stops 60|last 20|idle|none is|as many|moment after|slow write|two attempts|older copy/

export function generationCases(part: 'sample' | 'rest'): void {
  const isChosen = (isInSample: boolean) => isInSample === (part === 'sample')
  const tried = all.filter(([, mistake]) => isChosen(sample.test(mistake)))
  const solved = [...new Set(all.map(([id]) => id))].filter((id) =>
    isChosen(id === 'at-most-once' || id === 'primary-backup'),
  )

  test.for(tried)('%s is unsafe under every seed: %s', async ([id, , code]) => {
    expect((await graded(id, code, 0)).result).toBe('unsafe')
  })

  test.for(unusualStructures.filter(([id]) => isChosen(id === 'paxos')))(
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
    // The budget is in steps, so a protocol with long runs gets fewer scenarios.
    expect(count).toBeGreaterThan(id === 'causal-delivery' ? 200 : 300)
    expect(program.mistake).toBeUndefined()
  })
}

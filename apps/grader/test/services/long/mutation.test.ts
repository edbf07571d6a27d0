import { expect, test } from 'vitest'
import { Program } from '../../../src/answer/program.ts'
import type { Challenge } from '../../../src/challenge.ts'
import { answers } from '../../answers.ts'
import { challengeOf, gradedIn } from '../../graded.ts'
import { mutantsOf } from '../mutants.ts'
import { safeMutants } from '../safe-mutants.ts'

const seeds = process.env['LOCKSTEP_LONG'] === '1' ? 1_000 : 3

/** Whether the table or a scenario fails the code. Neither depends on a seed. */
async function isCaught(challenge: Challenge, code: string): Promise<boolean> {
  const program = new Program(code)
  const wrong = challenge.callsOf(program).filter(({ goal }) => goal !== undefined)
  for (const { why } of wrong)
    expect([why?.en, why?.zh]).toEqual([
      expect.any(String),
      expect.stringMatching(/\p{Script=Han}/u),
    ])
  if (wrong.length > 0) return true
  const { result } = await gradedIn(challenge.id, code, ({ trials, generate }) => ({
    trials,
    ...(generate && { generate }),
    seeded: [],
    seeds: 0,
  }))
  return result !== 'passed'
}

test.for(answers)(
  '$id fails every mutant of its solution that is not known to be safe',
  async ({ id }) => {
    const challenge = challengeOf(id)
    const mutants = mutantsOf(challenge.solution)
    const safe = (safeMutants[id] ?? []).flatMap(([, ...names]) => names)
    const survivors = []
    for (const mutant of mutants) {
      if (!(await isCaught(challenge, mutant.code))) survivors.push(mutant)
    }
    expect(survivors.map(({ name }) => name).toSorted()).toEqual(safe.toSorted())
    expect(mutants.length).toBeGreaterThan(safe.length)
    // The seeds check the claim that these are safe.
    for (const { name, code } of survivors) {
      const { result } = await gradedIn(id, code, ({ seeded }) => ({ trials: [], seeded, seeds }))
      expect([name, result]).not.toContain('unsafe')
    }
  },
)

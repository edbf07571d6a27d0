import { expect, test } from 'vitest'
import { Program } from '../../../src/challenges/answer/program.ts'
import type { Challenge } from '../../../src/challenges/challenge.ts'
import { answers } from '../../challenges/answers.ts'
import { challengeOf, graded, gradedIn } from '../../challenges/graded.ts'
import { mutantsOf } from './mutants.ts'
import { safeMutants } from './safe-mutants.ts'

const seeds = process.env['LOCKSTEP_LONG'] === '1' ? 1_000 : 3

/** Whether the table or a stored scenario fails the code. Neither depends on a seed. */
async function isCaught(challenge: Challenge, code: string): Promise<boolean> {
  const program = new Program(code)
  const wrong = challenge.callsOf(program).filter(({ goal }) => goal !== undefined)
  for (const { why } of wrong)
    expect([why?.en, why?.zh]).toEqual([
      expect.any(String),
      expect.stringMatching(/\p{Script=Han}/u),
    ])
  if (wrong.length > 0) return true
  const { result } = await gradedIn(challenge.id, code, ({ trials }) => ({
    trials,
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
    const survivors = []
    for (const mutant of mutants)
      if (!(await isCaught(challenge, mutant.code))) survivors.push(mutant)
    const safe = (safeMutants[id] ?? []).flatMap(([, ...names]) => names)
    expect(survivors.map(({ name }) => name).toSorted()).toEqual(safe.toSorted())
    expect(mutants.length).toBeGreaterThan(safe.length)
    // The search and the seeds check the claim that these are safe.
    for (const { name, code } of survivors) {
      expect([name, (await graded(id, code, seeds)).result]).not.toContain('unsafe')
    }
  },
)

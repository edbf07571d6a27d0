import { Program } from '../src/answer/program.ts'
import { challenges } from '../src/catalogue.ts'
import type { Runs } from '../src/challenge.ts'
import { grade } from '../src/grading/grade.ts'

export function challengeOf(id: string) {
  const challenge = challenges.find((one) => one.id === id)
  if (challenge === undefined) throw new Error(`no challenge ${id}`)
  return challenge
}

/** Grades code from seed 1 on, in other runs than those of the challenge. */
export function gradedIn(id: string, code: string, change: (runs: Runs) => Runs) {
  const challenge = challengeOf(id)
  const runsOf = (program: Program) => change(challenge.runsOf(program))
  return grade({ ...challenge, runsOf }, new Program(code), 1)
}

/** Grades code from seed 1 on. `seeds` replaces the number of seeds of the challenge. */
export function graded(id: string, code: string, seeds?: number) {
  return gradedIn(id, code, (runs) => ({ ...runs, ...(seeds !== undefined && { seeds }) }))
}

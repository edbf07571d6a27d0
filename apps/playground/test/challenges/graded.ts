import { Program } from '../../src/challenges/answer/program.ts'
import { challenges } from '../../src/challenges/catalogue.ts'
import { grade } from '../../src/challenges/grading/grade.ts'

export function challengeOf(id: string) {
  const challenge = challenges.find((one) => one.id === id)
  if (challenge === undefined) throw new Error(`no challenge ${id}`)
  return challenge
}

/** Grades code from seed 1 on. `seeds` replaces the number of seeds of the challenge. */
export function graded(id: string, code: string, seeds?: number) {
  const challenge = challengeOf(id)
  const runsOf = (program: Program) => ({
    ...challenge.runsOf(program),
    ...(seeds !== undefined && { seeds }),
  })
  return grade({ ...challenge, runsOf }, new Program(code), 1)
}

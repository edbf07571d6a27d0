import { expect, test } from 'vitest'
import { Program } from '../../src/answer/program.ts'
import type { ExtendedRuns } from '../../src/grading/extended-search.ts'
import { grade } from '../../src/grading/grade.ts'
import type { Budget } from '../../src/grading/report.ts'
import { readGraderMessage } from '../../src/grading/report-schema.ts'
import { challengeOf } from '../graded.ts'
import type { Answer } from './edited.ts'

export const timeout = 600_000

/** Grades by one stored scenario without its faults, and then by the extended search. */
export function searched([id, , code]: Answer, seed: number, budget: Budget, onProgress?) {
  const challenge = challengeOf(id)
  const runsOf = (program: Program) => {
    const { trials, strategies }: ExtendedRuns = challenge.runsOf(program)
    return {
      trials: trials.slice(0, 1).map(({ scenario }) => ({ scenario: { ...scenario, faults: [] } })),
      seeded: [],
      seeds: 0,
      strategies,
    }
  }
  return grade({ ...challenge, runsOf }, new Program(code), seed, onProgress, budget)
}

export function wrongAnswersFail(wrong: readonly Answer[], seed: number): void {
  test.for(wrong)('%s is unsafe if it %s', { timeout }, async (answer) => {
    const report = await searched(answer, seed, { stepsMax: 1_000_000 })
    expect([report.result, report.tried.extended !== undefined]).toEqual(['unsafe', true])
    const sent = JSON.stringify({ report })
    expect(readGraderMessage(sent)).toMatchObject(JSON.parse(sent))
  })
}

export function rightAnswersPass(right: readonly Answer[], stepsMax: number): void {
  test.for(right)('%s passes if it %s', { timeout }, async (answer) => {
    const { result, verdict, note } = await searched(answer, 1, { stepsMax })
    expect({ result, verdict, note }).toEqual({ result: 'passed' })
  })
}

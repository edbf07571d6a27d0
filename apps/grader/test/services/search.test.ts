import { type NodeOperation, uniqueAnswers } from '@lockstep/sim'
import { expect, test } from 'vitest'
import { Program } from '../../src/answer/program.ts'
import { scenariosOf } from '../../src/areas/scenarios.ts'
import { grade } from '../../src/grading/grade.ts'
import { protocolChallenge, resultTypes, timelineOf } from '../../src/index.ts'
import type { Input } from '../../src/stepped/protocol.ts'
import { SteppedProgram } from '../../src/stepped/stepped-program.ts'
import { challengeOf } from '../graded.ts'

const card = challengeOf('unique-ids')
const next = { type: 'Next', node: 'n1' }
const { steady, chaotic } = scenariosOf(card, { nodes: 1, timeoutMs: 4_000, quietMs: 200 })
const exam = {
  operation: () => next,
  finalReads: [next],
  replies: { Next: resultTypes.number },
  judges: [uniqueAnswers],
  trials: [{ scenario: steady([[0, 100, next]]) }],
  seeded: [],
  seeds: 0,
  combinedSteps: 2_000,
}
const search = {
  operations: [
    [next, 1],
    [next, 1],
  ],
  bounds: { crashes: 1, stalls: 1 },
} as const
const searched = protocolChallenge<NodeOperation>(card, { ...exam, search, searchRounds: 2_000 })

/** The solution in both forms, with its sync or without. */
function programsOf(syncs: boolean): readonly Program[] {
  let issued = 0
  const numbers = new Map<number, number>()
  const effectsOf = (input: Input): readonly object[] => {
    if (input.event === 'start') {
      issued = Number(input.disk['issued'] ?? 0)
      return [{ do: 'on', type: 'Next' }]
    }
    const { id } = input
    if (input.event === 'done') return [{ do: 'reply', id, value: numbers.get(id) }]
    numbers.set(id, issued++)
    const then = syncs ? { do: 'sync', id } : { do: 'reply', id, value: numbers.get(id) }
    return [{ do: 'set', name: 'issued', value: issued }, then]
  }
  return [
    new Program(syncs ? card.solution : card.solution.replace('await self.sync()', '')),
    new SteppedProgram((texts) =>
      texts.map((text) => ({
        lines: effectsOf(JSON.parse(text) as Input).map((effect) => JSON.stringify(effect)),
        logs: [],
      })),
    ),
  ]
}

test("a teacher's search grades a stepped program as it does TypeScript", async () => {
  for (const program of programsOf(true))
    expect(await grade(searched, program, 1)).toMatchObject({
      result: 'passed',
      tried: { states: expect.any(Number) },
    })
  // No scenario of this exam has a crash, so none is generated.
  for (const program of programsOf(false)) {
    const report = await grade(searched, program, 1)
    expect(report).toMatchObject({ result: 'unsafe', isFoundBySearch: true })
    expect(JSON.stringify(timelineOf(report))).toMatch(/Next/)
  }
})

test("a teacher's protocol gets generated scenarios with the kinds of fault that its own have", async () => {
  const crashing = protocolChallenge<NodeOperation>(card, {
    ...exam,
    seeded: [chaotic({ crash: 1 })],
  })
  const reports = []
  for (const program of programsOf(false)) reports.push(await grade(crashing, program, 1))
  expect(reports[0]).toMatchObject({ result: 'unsafe', isGenerated: true })
  expect([reports[1]?.tried, reports[1]?.why]).toEqual([reports[0]?.tried, reports[0]?.why])
})

test('a generated scenario that the solution fails too does not count', async () => {
  const solution = card.solution.replace('await self.sync()', '')
  const lenient = protocolChallenge<NodeOperation>(
    { ...card, solution },
    { ...exam, seeded: [chaotic({ crash: 1 })] },
  )
  expect((await grade(lenient, new Program(solution), 1)).result).toBe('passed')
})

test('a budget that is no count is refused', () => {
  expect(() =>
    protocolChallenge<NodeOperation>(card, { ...exam, combinedSteps: Number.POSITIVE_INFINITY }),
  ).toThrow(RangeError)
})

/** A live run is judged while it goes on, so every checker must be sound on a history that is cut anywhere. */
import type { History } from '@lockstep/process'
import { judgeHistory, type Lab, run, type Scenario, writeOut } from '@lockstep/sim'
import { expect, test } from 'vitest'
import { labs } from '../../src/areas.ts'
import { historyAt } from '../../src/live/verdict/check.ts'

const isLong = process.env['LOCKSTEP_LONG'] === '1'
const audited = ['tx', 'shop']

function seedsOf({ name }: Lab): readonly number[] {
  const count = (name === 'tx' ? 40 : 6) * (isLong ? 25 : 1)
  return Array.from({ length: count }, (_, index) => index + 1)
}

/** The scenario with two more clients, which audit while the others work. */
function withAudits(lab: Lab, scenario: Scenario): Scenario {
  if (!audited.includes(lab.name)) return scenario
  const resolved = writeOut(lab, scenario)
  const { script } = resolved.work
  const first = 1 + Math.max(0, ...script.map(([client]) => client))
  const audits = Array.from(
    { length: 30 },
    (_, i) => [first + (i % 2), Math.round((i * resolved.healMs) / 30), { type: 'audit' }] as const,
  )
  return { ...resolved, work: { ...resolved.work, script: [...script, ...audits] } }
}

function violationsIn(lab: Lab, history: History): readonly string[] {
  return history.flatMap((_, index) =>
    judgeHistory(lab, historyAt(history, { events: index + 1 })).flatMap(({ is, text }) =>
      is === 'violated' ? [`after ${index + 1} events: ${text}`] : [],
    ),
  )
}

/** How many audits caught a transaction between its phases. */
function auditsInFlight(history: History): number {
  return history.filter(
    (event) => event.type === 'ok' && Reflect.get(Object(event.value), 'prepared')?.length > 0,
  ).length
}

test.for(labs)(
  'no prefix of a safe run of $name is violated',
  { timeout: 600_000 },
  async (lab) => {
    let [prefixes, inFlight] = [0, 0]
    for (const seed of seedsOf(lab)) {
      const { history } = await run(lab, withAudits(lab, { ...lab.scenario, seed }))
      expect(violationsIn(lab, history).slice(0, 1), `seed ${seed}`).toEqual([])
      prefixes += history.length
      inFlight += auditsInFlight(history)
    }
    expect(prefixes).toBeGreaterThan(100)
    expect(inFlight).toBeGreaterThanOrEqual(lab.name === 'tx' ? 20 : 0)
  },
)

test.for(labs.filter(({ name }) => audited.includes(name)))(
  'audits at any time find nothing in the lessons of $name that hold',
  { timeout: 120_000 },
  async (lab) => {
    for (const { id, scenario } of lab.experiments.filter((one) => one.expect.is === 'holds')) {
      const { history } = await run(lab, withAudits(lab, scenario))
      expect.soft(violationsIn(lab, history).slice(0, 1), id).toEqual([])
    }
  },
)

import { liveScenario } from '@lockstep/cluster'
import { expect, test } from 'vitest'
import { labs } from '../src/areas.ts'

test("'Go live' takes the settings of every lesson, unless its lab says why not", () => {
  const refusals = labs
    .filter(({ live }) => live !== undefined)
    .flatMap((lab) =>
      lab.experiments.flatMap(({ scenario: { nodes, config: settings = {} } }) => {
        try {
          liveScenario(lab, { nodes, settings })
          return []
        } catch (error) {
          return [(error as Error).message]
        }
      }),
    )
  expect([...new Set(refusals)]).toEqual(["The textbook's Raft runs only in the simulator."])
})

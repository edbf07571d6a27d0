import { blankScenario, type Scenario } from '@lockstep/sim'
import { expect, test } from 'vitest'
import { KeptRuns } from '../../src/page/lab/design/kept-runs.ts'
import lab from '../composed-lab.ts'

const scenario = { ...blankScenario(lab), config: { a: 1, b: 2 } }

/** Returns a function whose result is the number of the computation that it came from. */
function asking(kept: KeptRuns): (change: Partial<Scenario>, isFresh?: boolean) => Promise<number> {
  let computed = 0
  return (change, isFresh = false) => {
    const asked = { scenario: { ...scenario, ...change }, failure: undefined }
    return kept.resultOf(asked, async () => ++computed, isFresh)
  }
}

test('a run is made once, unless it is asked for afresh', async () => {
  const ask = asking(new KeptRuns(10))
  const results = [await ask({}), await ask({ config: { b: 2, a: 1 } }), await ask({}, true)]
  expect([...results, await ask({})]).toEqual([1, 1, 2, 2])
})

test('the run that was used longest ago is forgotten first', async () => {
  const ask = asking(new KeptRuns(2))
  const results: number[] = []
  for (const seed of [1, 2, 1, 3, 1, 2]) results.push(await ask({ seed }))
  expect(results).toEqual([1, 2, 1, 3, 1, 4])
})

test('a shipped run stands only for its own settings', async () => {
  const kept = new KeptRuns(10)
  const plan = { scenario, parts: [], designs: [{}], failures: [], seeds: 1 }
  kept.addShipped({ plan, changes: [], verdicts: [], cells: [], throughputs: [77] })
  const ask = asking(kept)
  const results = [await ask({}), await ask({ config: { a: 1, b: 3 } }), await ask({ nodes: 9 })]
  expect([...results, await ask({}, true)]).toEqual([77, 1, 2, 3])
})

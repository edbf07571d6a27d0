import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { checkLinearizable } from '../../src/index.ts'
import { checkWithThresholds } from '../../src/linearizability.ts'
import { operationsOf } from '../../src/operation.ts'
import { checkZones } from '../../src/shortcuts/zones.ts'
import { seededDraws } from '../../src/workload.ts'
import { runStore, type StoreHistory, storeHistory } from '../store-histories.ts'
import { checkBesidePlainSearch, noShortcuts, store, type StoreModel } from './plain-search.ts'

const always = { operationsMin: 0, slowStepsPerOperation: 0 }
const histories = storeHistory({ types: ['get', 'put'], keys: 1, clients: 4, operationsMax: 20 })

/** The plain search's answer if only these operations have a known outcome. */
function answerWith(history: StoreHistory, isKnown: (id: number) => boolean): string | undefined {
  const relaxed = history.map((event) =>
    event.type === 'ok' && !isKnown(event.id)
      ? { ...event, type: 'info' as const, why: '' }
      : event,
  )
  return checkWithThresholds(store, relaxed, {}, noShortcuts).partitions[0]?.answer
}

test("zones give the search's verdict, a minimal core and only true suspects", async () => {
  const counts = { orders: 0, conflicts: 0, suspects: 0 }
  await fc.assert(
    fc.property(histories, (history) => {
      const { evidence, steps } = checkBesidePlainSearch(store, history, always).result
      if (checkZones(store, operationsOf(history)).order !== undefined) counts.orders++
      if (evidence === undefined || steps > 0) return
      counts.conflicts++
      const core = evidence.core.map(({ id }) => id)
      expect(evidence.minimal).toBe(true)
      expect(answerWith(history, (id) => core.includes(id))).toBe('illegal')
      for (const one of core)
        expect(answerWith(history, (id) => id !== one && core.includes(id))).toBe('legal')
      for (const suspect of evidence.suspects ?? []) {
        counts.suspects++
        expect(answerWith(history, (id) => id !== suspect.id)).toBe('legal')
      }
    }),
    { numRuns: 1_000, seed: 3 },
  )
  expect(counts.orders).toBeGreaterThan(700)
  expect(counts.conflicts).toBeGreaterThan(70)
  expect(counts.suspects).toBeGreaterThan(70)
})

test('zones prove nothing wrong about a model that only looks like a register', async () => {
  // Its gets accept any value but the first, for which they accept no state.
  const odd: StoreModel = {
    ...store,
    step(state, op, outcome) {
      if (!outcome.known || outcome.value.type !== 'value') return store.step(state, op, outcome)
      return outcome.value.value === 'v0' ? undefined : state
    },
  }
  await fc.assert(
    fc.property(histories, (history) => void checkBesidePlainSearch(odd, history, always)),
    { numRuns: 300, seed: 4 },
  )
})

test('a stale read among 64 clients is found and named, also at a low limit', () => {
  const random = seededDraws()
  const history = runStore(
    Array.from({ length: 2_000 }, (_, id) => ({
      client: id % 64,
      type: id === 1_500 || random() < 0.5 ? 'get' : 'put',
      key: 0,
      gap: 1,
      before: Math.floor(random() * 1_000),
      after: Math.floor(random() * 1_000),
      ending: 'ok',
      staleness: id === 1_500 ? 200 : 0,
    })),
  )
  for (const limits of [{}, { stepsMax: 10_000 }, { memoEntriesMax: 1_000 }]) {
    const { verdict, evidence } = checkLinearizable(store, history, limits)
    expect(verdict).toMatchObject({ is: 'violated', operations: expect.arrayContaining([1_500]) })
    expect(evidence?.suspects?.map(({ id }) => id)).toContain(1_500)
  }
})

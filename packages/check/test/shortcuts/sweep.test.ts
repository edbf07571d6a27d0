import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { checkLinearizable, keyValue, keyValueWithAppend } from '../../src/index.ts'
import { checkWithThresholds } from '../../src/linearizability.ts'
import { generateHistory, seededDraws } from '../../src/workload.ts'
import { type StoreHistory, storeHistory } from '../store-histories.ts'
import { checkBesidePlainSearch, noShortcuts, store } from './plain-search.ts'

const histories = storeHistory({
  types: ['get', 'get', 'put', 'delete', 'cas', 'append'],
  keys: 3,
  clients: 3,
  values: ['a', 'b'],
  operationsMax: 24,
})

test('the sweep changes no verdict and no text, and its orders are legal', async () => {
  const counts = { swept: 0, besideViolation: 0, withUnknown: 0 }
  await fc.assert(
    fc.property(histories, (history) => {
      const both = checkBesidePlainSearch(keyValueWithAppend, history, { sweepEventsMin: 0 })
      const { verdict, partitions } = both.result
      expect(verdict).toEqual(both.plain.verdict)
      // The search remembers a configuration before each write, and the sweep none.
      const swept = partitions.filter(
        ({ answer, memoEntries }, at) =>
          answer === 'legal' && memoEntries === 0 && both.plain.partitions[at]!.memoEntries > 0,
      )
      const isUnknown = (id: number): boolean =>
        !history.some((event) => event.id === id && event.type === 'ok')
      counts.swept += swept.length
      if (verdict.is === 'violated') counts.besideViolation += swept.length
      if (swept.some(({ linearization }) => linearization.some(isUnknown))) counts.withUnknown++
    }),
    { numRuns: 600, seed: 1 },
  )
  expect(counts.swept).toBeGreaterThan(600)
  expect(counts.besideViolation).toBeGreaterThan(10)
  expect(counts.withUnknown).toBeGreaterThan(10)
})

test('a history with a misplaced or altered event gets the same error or verdict', async () => {
  const outcomeOf = (history: StoreHistory, sweepEventsMin: number): string => {
    const thresholds = { ...noShortcuts, sweepEventsMin }
    try {
      return checkWithThresholds(keyValueWithAppend, history, {}, thresholds).verdict.is
    } catch (error) {
      return String(error)
    }
  }
  const change = fc.constantFrom({}, { id: 0 }, { client: 'c0' }, { at: 0 }, { at: Number.NaN })
  const errors = new Set<string>()
  await fc.assert(
    fc.property(histories, fc.nat(), fc.nat(2), change, (valid, place, shift, fields) => {
      const at = place % valid.length
      const event = { ...valid[at]!, ...fields }
      const moved = valid.toSpliced(at, 1).toSpliced(at + shift, 0, event)
      const renumbered = valid.map((one) => (one.id === valid[at]!.id ? { ...one, id: 0 } : one))
      for (const history of [moved, renumbered]) {
        const outcome = outcomeOf(history, 0)
        expect(outcome).toBe(outcomeOf(history, Infinity))
        errors.add(/already|is open|never|ended by|goes back/.exec(outcome)?.[0] ?? 'none')
      }
    }),
    { numRuns: 400, seed: 2 },
  )
  expect(errors.size).toBe(6)
})

const workload = { clients: 4, keys: 100, values: 9, delayMax: 99, unknownShare: 0 }

test('a long history takes one step for each operation, within the limit', () => {
  const history = generateHistory({ ...workload, operations: 1_000 }, seededDraws())
  expect(checkLinearizable(store, history)).toMatchObject({ steps: 1_000, memoEntries: 0 })
  const limited = checkLinearizable(store, history, { stepsMax: 999 })
  expect(limited).toMatchObject({ steps: 999, verdict: { is: 'unknown' } })
})

test('the sweep can be told to stop', () => {
  const history = generateHistory({ ...workload, operations: 10_001 }, seededDraws())
  const { verdict, steps } = checkLinearizable(keyValue, history, { keepGoing: () => false })
  expect(verdict.text).toContain('the search was told to stop')
  expect(steps).toBe(0)
})

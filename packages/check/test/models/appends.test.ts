import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { judgeLinearizable, keyValueWithAppend } from '../../src/index.ts'
import { checkBesidePlainSearch, type StoreModel } from '../shortcuts/plain-search.ts'
import { type Plan, runStore, storeHistory } from '../store-histories.ts'

test('merging the strings that no read begins with changes no verdict', async () => {
  const histories = storeHistory({
    types: ['get', 'get', 'append', 'append', 'append', 'put', 'delete', 'cas'],
    keys: 1,
    clients: 4,
    values: ['a', 'ab', 'b', '', '.', '键'],
    operationsMax: 12,
  })
  const counts = { shorter: 0, violated: 0 }
  await fc.assert(
    fc.property(histories, (history) => {
      const { result, plain } = checkBesidePlainSearch(keyValueWithAppend, history, {})
      if (result.steps < plain.steps) counts.shorter++
      if (result.verdict.is === 'violated') counts.violated++
    }),
    { numRuns: 1_500, seed: 6 },
  )
  expect(counts.shorter).toBeGreaterThan(30)
  expect(counts.violated).toBeGreaterThan(50)
})

test.for<[string, Partial<StoreModel>]>([
  ['an empty initial value', { init: '' }],
  ['another initial value', { init: 'a' }],
  [
    'a step that appends to no missing key',
    {
      step: (state, op, outcome) =>
        op.type === 'append' && state === null
          ? undefined
          : keyValueWithAppend.step(state, op, outcome),
    },
  ],
])('a copy of the model with %s is judged by that', async ([, change]) => {
  const histories = storeHistory({
    types: ['get', 'append', 'put', 'delete'],
    keys: 1,
    clients: 2,
    values: ['a', 'b', ''],
    operationsMax: 5,
  })
  const model = { ...keyValueWithAppend, ...change }
  await fc.assert(
    fc.property(histories, (history) => void checkBesidePlainSearch(model, history, {})),
    { numRuns: 200, seed: 7 },
  )
})

const usual = { key: 0, gap: 0, ending: 'ok', staleness: 0 } as const

test('a read orders twelve appends that overlap', () => {
  const appends = Array.from(
    { length: 12 },
    (_, client): Plan => ({
      ...usual,
      client,
      type: 'append',
      before: 20 - client,
      after: 2 * client,
    }),
  )
  const read: Plan = { ...usual, client: 12, type: 'get', gap: 99, before: 0, after: 0 }
  const history = runStore([...appends, read])
  expect(judgeLinearizable(keyValueWithAppend, history, { stepsMax: 200_000 }).is).toBe('holds')
})

test('the verdict names a lost append', () => {
  const step = { ...usual, client: 0, gap: 1, before: 1, after: 1 }
  const history = runStore([
    { ...step, type: 'append', value: 'a' },
    { ...step, type: 'get', staleness: 1 },
  ])
  expect(judgeLinearizable(keyValueWithAppend, history).text).toBe(
    'Not linearizable: key k0: get by c0 returned nothing after append a by c0',
  )
})

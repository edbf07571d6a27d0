import { expect } from 'vitest'
import {
  type AppendOp,
  keyValue,
  type KvValue,
  type LinearizabilityResult,
  type Model,
} from '../../src/index.ts'
import { checkWithThresholds } from '../../src/linearizability.ts'
import { operationsOf } from '../../src/operation.ts'
import type { Thresholds } from '../../src/shortcuts/thresholds.ts'
import type { StoreHistory } from '../store-histories.ts'

export type StoreModel = Model<AppendOp, KvValue, string | null>
export type StoreResult = LinearizabilityResult<AppendOp, KvValue>

/** `keyValue`, for the histories that have no appends. */
export const store = keyValue as StoreModel

export const noShortcuts: Thresholds = {
  sweepEventsMin: Infinity,
  operationsMin: Infinity,
  slowStepsPerOperation: Infinity,
}

/** Checks a history with these thresholds, and expects the plain search's verdict and only legal orders. */
export function checkBesidePlainSearch(
  model: StoreModel,
  history: StoreHistory,
  thresholds: Partial<Thresholds>,
): { readonly result: StoreResult; readonly plain: StoreResult } {
  const wide: StoreModel = { ...model, narrowedTo: () => model }
  const plain = checkWithThresholds(wide, history, {}, noShortcuts)
  const result = checkWithThresholds(model, history, {}, { ...noShortcuts, ...thresholds })
  const sizesIn = ({ partitions }: StoreResult): unknown =>
    partitions.map(({ name, operations }) => [name, operations])
  expect(result.verdict.is).toBe(plain.verdict.is)
  expect(sizesIn(result)).toEqual(sizesIn(plain))
  for (const { name, answer, linearization } of result.partitions)
    if (answer === 'legal') expect(faultOf(wide, history, name, linearization)).toBeUndefined()
  return { result, plain }
}

/** Holds an order against the definition of a linearization. */
function faultOf(
  model: StoreModel,
  history: StoreHistory,
  key: string | undefined,
  ids: readonly number[],
): string | undefined {
  const operations = operationsOf(history).filter(({ op }) => op.key === key)
  const left = new Set(operations)
  let state: string | null | undefined = model.init
  for (const id of ids) {
    const next = operations.find((one) => one.id === id)
    if (next === undefined || !left.delete(next)) return `${id} is foreign or repeated`
    for (const { client, outcome, returnedAt, id: other } of left) {
      const isOwn = outcome.known && client === next.client && other < id
      if (isOwn || returnedAt < next.calledAt) return `${id} is before ${other}`
    }
    state = model.step(state, next.op, next.outcome)
    if (state === undefined) return `the model does not allow ${id}`
  }
  return [...left].some(({ outcome }) => outcome.known) ? 'an operation is missing' : undefined
}

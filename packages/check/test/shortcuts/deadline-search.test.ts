import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { judgeHistory, readHistory } from '../../src/files/index.ts'
import { checkLinearizable, keyValue } from '../../src/index.ts'
import { operationsOf } from '../../src/operation.ts'
import { DeadlineSearch } from '../../src/shortcuts/deadline-search.ts'
import { generateHistory, seededDraws } from '../../src/workload.ts'
import { storeHistory } from '../store-histories.ts'
import { checkBesidePlainSearch, store } from './plain-search.ts'

test('the search by deadlines changes no verdict, and its orders are legal', async () => {
  const histories = storeHistory({
    types: ['get', 'put', 'put', 'delete', 'cas'],
    keys: 1,
    clients: 9,
    values: ['a', 'b', 'c'],
    operationsMax: 24,
  })
  const counts = { found: 0, violated: 0 }
  await fc.assert(
    fc.property(histories, (history) => {
      const thresholds = { operationsMin: 0, slowStepsPerOperation: 0 }
      const { result, plain } = checkBesidePlainSearch(store, history, thresholds)
      expect(result.verdict).toEqual(plain.verdict)
      if (result.verdict.is === 'violated') counts.violated++
      else if (result.memoEntries === 0 && plain.memoEntries > 0) counts.found++
    }),
    { numRuns: 600, seed: 5 },
  )
  expect(counts.found).toBeGreaterThan(400)
  expect(counts.violated).toBeGreaterThan(10)
})

const workload = { operations: 2_000, keys: 1, values: 1_000, delayMax: 1_000, unknownShare: 0 }

test.for([
  [16, 20, 0],
  [64, 5, 0],
  [64, 1_000, 0],
  [64, 1_000, 0.01],
  [128, 1_000, 0],
] as const)(
  '%i clients on one key are decided, with %i values and a share of %f unknown',
  (row) => {
    const [clients, values, unknownShare] = row
    const history = generateHistory({ ...workload, clients, values, unknownShare }, seededDraws())
    const { verdict, steps } = checkLinearizable(keyValue, history, { stepsMax: 200_000 })
    expect(verdict.is).toBe('holds')
    expect(steps).toBeLessThan(150_000)
  },
)

test('it gives up on an illegal history of many clients', () => {
  const history = generateHistory({ ...workload, clients: 64, operations: 400 }, seededDraws())
  const last = history.findLast((event) => event.type === 'ok' && event.value.type === 'value')
  const value = { type: 'value', value: 'unwritten' } as const
  const illegal = history.map((event) => (event === last ? { ...event, value } : event))
  expect(new DeadlineSearch(keyValue, operationsOf(illegal)).run(10_000_000)).toBe('unknown')
})

test('a file with 64 clients on one register is decided', async () => {
  const random = seededDraws()
  const open = new Map<number, { f: string; value: number | null; isApplied: boolean }>()
  const lines: string[] = []
  let content: number | null = null
  while (lines.length < 4_000) {
    const process = Math.floor(random() * 64)
    const call = open.get(process)
    if (call === undefined) {
      const value = random() < 0.5 ? null : Math.floor(random() * 100)
      const f = value === null ? 'read' : 'write'
      open.set(process, { f, value, isApplied: false })
      lines.push(JSON.stringify({ type: 'invoke', process, f, value }))
    } else if (call.isApplied) {
      open.delete(process)
      lines.push(JSON.stringify({ type: 'ok', process, f: call.f, value: call.value }))
    } else {
      call.isApplied = true
      content = call.value ??= content
    }
  }
  const file = await readHistory(lines.join('\n'))
  expect(judgeHistory(file, 'cas-register', { stepsMax: 200_000 }).verdict.is).toBe('holds')
})

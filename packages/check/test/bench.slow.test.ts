import { expect, test } from 'vitest'
import { benchIsolation, benchLinearizability } from '../src/bench.ts'

test('the benchmark checks linearizable histories, and reads time only from its clock', () => {
  let time = 0
  const rows = benchLinearizability(() => (time += 500))
  expect(rows.map(({ verdict }) => verdict)).toEqual(rows.map(() => 'holds'))
  expect(rows.map(({ milliseconds }) => milliseconds)).toEqual(rows.map(() => 500))
  expect(
    rows.every(({ operations, operationsPerSecond }) => operationsPerSecond === operations * 2),
  ).toBe(true)
})

test('the benchmark of isolation has a history without anomalies, and one with write skew', () => {
  const rows = benchIsolation(() => 0, [2_000])
  expect(rows.map(({ level }) => level)).toEqual([
    'strict-serializable',
    'strong-snapshot-isolation',
  ])
})

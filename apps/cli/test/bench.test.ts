import { expect, test } from 'vitest'
import { tableOf } from '../src/bench.ts'

test("a benchmark's table shows values of every type", () => {
  const lines = tableOf([{ system: 'etcd', keys: 2000, isAlive: false, samples: [1, 2] }, {}])
  expect(lines.map((line) => line.trim().split(/ +/))).toEqual([
    ['system', 'keys', 'isAlive', 'samples'],
    ['etcd', '2,000', 'false', '[1,2]'],
    [''],
  ])
})

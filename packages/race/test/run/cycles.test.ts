import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { CycleDetector } from '../../src/run/cycles.ts'

const sql = (text) => ({
  store: 'mysql',
  kind: 'write',
  text,
  shape: text.replaceAll(/'.*'/g, '?'),
  reads: [],
  writes: [],
})
const nothing = { type: 'changed', count: 0 }

test('attempts with fresh tokens are a cycle, until the data changes', async () => {
  const sizes = fc.integer({ min: 1, max: 8 })
  await fc.assert(
    fc.property(
      sizes,
      sizes,
      fc.iterator(
        fc.uuid({ version: 4 }).filter((id) => /\d{3}/.test(id)),
        { minLength: Infinity },
      ),
      (length, rounds, tokens) => {
        const attempt = (step) =>
          sql(`update lock${step % length} set owner = '${tokens.next().value}'`)
        const detector = new CycleDetector()
        detector.record(sql('insert into visits'), nothing, 0)
        for (let step = 0; step < length * rounds; step++)
          expect(detector.record(attempt(step), nothing, 0)).toBe(step >= length)
        expect(detector.cycleBefore(attempt(0))?.rounds).toBe(rounds)
        detector.invalidate()
        expect(detector.cycleBefore(attempt(0))).toBeUndefined()
      },
    ),
  )
})

test('a loop over items is no cycle', () => {
  const detector = new CycleDetector()
  for (const item of [1, 2, 3])
    detector.record(sql(`delete from cart where item = '${item}'`), nothing, 0)
  expect(detector.cycleBefore(sql("delete from cart where item = '4'"))).toBeUndefined()
})

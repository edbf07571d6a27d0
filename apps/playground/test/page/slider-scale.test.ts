import fc from 'fast-check'
import { expect, test } from 'vitest'
import { sliderScaleOf } from '../../src/page/guide/slider-scale.ts'

const end = 1_000_000
const moments = fc.array(fc.integer({ min: 0, max: end }), { maxLength: 8 })
const time = fc.integer({ min: 0, max: end })

test('a time comes back from its place on the way', () => {
  fc.assert(
    fc.property(moments, time, (stops, at) => {
      const scale = sliderScaleOf(stops, end)
      expect(scale.timeAt(scale.fractionOf(at))).toBeCloseTo(at, 3)
    }),
  )
})

test('later times stand further on the way', () => {
  fc.assert(
    fc.property(moments, time, time, (stops, a, b) => {
      const { fractionOf } = sliderScaleOf(stops, end)
      expect(fractionOf(Math.min(a, b))).toBeLessThanOrEqual(fractionOf(Math.max(a, b)))
    }),
  )
})

test('close moments stand as far apart as distant ones', () => {
  const { fractionOf } = sliderScaleOf([150, 164, 900_000], end)
  expect(fractionOf(164) - fractionOf(150)).toBeCloseTo(0.25)
  expect(fractionOf(900_000) - fractionOf(164)).toBeCloseTo(0.25)
})

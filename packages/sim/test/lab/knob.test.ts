import { fc, test } from '@fast-check/vitest'
import { counterLab } from '@lockstep/testing/counter-lab'
import { expect } from 'vitest'
import { evenly, type Knob, knobPosition, type Scenario, withKnob } from '../../src/index.ts'

const scenario: Scenario = {
  ...counterLab.scenario,
  faults: [{ at: 100, do: 'pause', node: 'n1', for: 200 }],
}
const knobs: readonly Knob[] = [
  { id: 'pause', path: 'faults.0.for', values: evenly(100, 400, 100) },
  { id: 'rule', path: 'flaws', values: [['a'], [], ['b'], ['a', 'b']] },
  { id: 'loss', path: 'net.loss', values: [0, 0.1, 0.2, 0.3] },
]

test.prop([fc.constantFrom(...knobs), fc.nat(3)])(
  'a knob sets its own value and nothing else',
  (knob, position) => {
    const before = JSON.stringify(scenario)
    const changed = withKnob(scenario, knob, position)
    expect(knobs.map((one) => knobPosition(changed, one))).toEqual(
      knobs.map((one) => (one === knob ? position : knobPosition(scenario, one))),
    )
    expect(changed.faults).toMatchObject([{ at: 100, do: 'pause' }])
    expect(JSON.stringify(scenario)).toBe(before)
  },
)

test('a missing list is the empty one, and a missing number is no position', () => {
  expect(knobs.map((knob) => knobPosition(scenario, knob))).toEqual([1, 1, -1])
})

import { expect, test } from 'vitest'
import { labNamed } from '../../src/areas.ts'
import { locateSteps } from '../../src/page/guide/positions.ts'
import { setupOf } from '../../src/page/pictures/picture-input.ts'
import { latestOf, requestsAt, waterfallOf } from '../../src/page/pictures/system/waterfall.ts'
import { played } from './played.ts'

test.for([
  ['shop-lock-lost', 'late', 'take an item'],
  ['shop-fence', 'refused', 'take an item'],
  ['shop-transaction', 'paid', 'pay'],
] as const)(
  "%s follows buyer 1 at its step '%s', with '%s' unfinished",
  async ([id, step, part]) => {
    const lesson = labNamed('shop').experiments.find((one) => one.id === id)
    if (lesson === undefined) throw new Error(`the shop has no lesson ${id}`)
    const { run, verdicts } = await played(lesson.scenario)
    const position = locateSteps(run, lesson.steps)[
      lesson.steps.findIndex((one) => one.id === step)
    ]
    const row = run.eventEnd(position?.row ?? 0)
    const input = { ...setupOf(run, {}, 0, verdicts), moment: { row, at: run.timeOf(row) } }
    const latest = latestOf(input, requestsAt(input))
    const waterfall = latest && waterfallOf(input, latest)
    expect(waterfall?.operation.text).toMatch(/^buyer 1 /)
    expect(waterfall?.bars.at(-1)).toMatchObject({ name: part, isOpen: true })
  },
)

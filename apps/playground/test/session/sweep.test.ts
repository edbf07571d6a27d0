import { withKnob } from '@lockstep/sim'
import { expect, test } from 'vitest'
import { labNamed } from '../../src/areas.ts'
import { Page } from './page.ts'

const lesson = labNamed('lock').experiments.find(({ id }) => id === 'lock-pause')
const [knob] = lesson?.knobs ?? []
if (lesson === undefined || knob === undefined) throw new Error('the lesson has a knob')
const scenarios = [0, knob.values.length - 1].map((position) =>
  withKnob(lesson.scenario, knob, position),
)

test('a sweep judges each scenario, and a newer one ends it', async () => {
  const page = new Page()
  const [older, newer] = [
    page.ask({ type: 'sweep', scenarios }),
    page.ask({ type: 'sweep', scenarios }),
  ]
  expect(await page.answer(older)).toMatchObject({ type: 'refused', code: 'overtaken' })
  expect(await page.answer(newer)).toMatchObject({ verdicts: ['holds', 'violated'] })
  expect(page.opened).toBeUndefined()
  await page.end()
})

test('a sweep refuses a scenario that cannot run', async () => {
  const page = new Page()
  const request = page.ask({ type: 'sweep', scenarios: [{ ...lesson.scenario, nodes: -1 }] })
  expect(await page.answer(request)).toMatchObject({
    type: 'refused',
    text: expect.stringContaining('nodes'),
  })
  await page.end()
})

import { run, swarmScenario } from '@lockstep/sim'
import { expect, test } from 'vitest'
import { parseOperation } from '../../../src/lab/tree/console.ts'
import { treeLab } from '../../../src/lab/tree/lab.ts'
import { Chinese } from '../chinese.ts'

const { views, experiments, flaws } = treeLab
const chinese = new Chinese(treeLab)

test('the legend and the broken rules are Chinese', () => {
  const { epoch, shapes, glyphs, around = '' } = views.legend
  const pictures = [epoch, around, ...Object.values(shapes), ...Object.values(glyphs)]
  expect(chinese.missing([treeLab.title, ...pictures, ...flaws.map(({ text }) => text)])).toEqual(
    [],
  )
})

test.each(experiments)('what $id says is Chinese', async ({ scenario }) => {
  expect(await chinese.missingIn(scenario)).toEqual([])
})

test.each(['', ...flaws.map(({ name }) => name)])(
  'what a run with the flaw "%s" says is Chinese',
  async (name) => {
    const scenario = swarmScenario(treeLab, name === '' ? [] : [name])
    for (const seed of [0, 1, 2]) expect(await chinese.missingIn({ ...scenario, seed })).toEqual([])
  },
)

test.each([
  'p9 x',
  'get',
  'alive /a',
  'get a',
  'get /a/',
  'get /.',
  `get /${'a'.repeat(20_000)}`,
  `get ${'/a'.repeat(600)}`,
])('refusal %# of a typed operation is Chinese', (line) => {
  let refusal = ''
  try {
    parseOperation(line)
  } catch (error) {
    refusal = error instanceof Error ? error.message : ''
  }
  expect(refusal).not.toBe('')
  expect(chinese.missing([refusal])).toEqual([])
})

test('what stands in the history of a server is Chinese', async () => {
  const texts: string[] = []
  const scenario = { ...treeLab.scenario, seed: 3 }
  await run(treeLab, scenario, {
    onStep: (_, process) => {
      texts.push(...(views.log?.(process.view()) ?? []).map(({ text }) => text))
    },
  })
  expect(texts.some((text) => text.startsWith('session'))).toBe(true)
  expect(chinese.missing(texts)).toEqual([])
})

import { swarmScenario } from '@lockstep/sim'
import { expect, test } from 'vitest'
import { consoleExamples, parseOperation } from '../../src/lab/console.ts'
import { zabLab } from '../../src/lab/lab.ts'
import { Chinese } from './chinese.ts'

const { views, experiments, flaws } = zabLab
const chinese = new Chinese(zabLab)

test('the legend and the broken rules are Chinese', () => {
  const { epoch, shapes, glyphs, around = '' } = views.legend
  const pictures = [epoch, around, ...Object.values(shapes), ...Object.values(glyphs)]
  expect(chinese.missing([zabLab.title, ...pictures, ...flaws.map(({ text }) => text)])).toEqual([])
})

test.each(experiments)('what $id says is Chinese', async ({ scenario }) => {
  expect(await chinese.missingIn(scenario)).toEqual([])
})

test.each(['', ...flaws.map(({ name }) => name)])(
  'what a run with the flaw "%s" says is Chinese',
  async (name) => {
    const scenario = swarmScenario(zabLab, name === '' ? [] : [name])
    for (const seed of [0, 1, 2]) expect(await chinese.missingIn({ ...scenario, seed })).toEqual([])
  },
)

test.each(['p9 x', 'get', 'put x', 'cas x 1'])('the refusal of "%s" is Chinese', (line) => {
  let refusal = ''
  try {
    parseOperation(line)
  } catch (error) {
    refusal = error instanceof Error ? error.message : ''
  }
  expect(refusal).not.toBe('')
  expect(chinese.missing([refusal])).toEqual([])
})

test('every example of the console is said as it is typed', () => {
  const said = consoleExamples.map((line) => views.operation(parseOperation(line)))
  expect(said).toEqual(['get x', 'peek x', 'put x = 3', 'delete x', 'cas x = 3 to 4'])
})

import { commonPhrasesZh, Phrasebook, run, type Scenario } from '@lockstep/sim'
import { toldSteps } from '@lockstep/sim/testing'
import { expect, test } from 'vitest'
import type { LockLabConfig } from '../../src/lab/config.ts'
import { lockLab } from '../../src/lab/lab.ts'
import type { LockOp } from '../../src/lab/work.ts'

const { views, experiments, flaws, words } = lockLab
const book = new Phrasebook([...commonPhrasesZh, ...(words.zh?.phrases ?? [])])

/** Names, and what people type in every language. */
const kept =
  /\b(?:Redis|Redlock|ZooKeeper|Raft|SET|replica|web-1|DEL|book|opera\|ballet|opera n1|NODE|redis|db|final|you|[a-z]\d+(?:\.\d+)?)\b/g

/** The texts in which English is left after the translation. */
function english(texts: Iterable<string>): readonly string[] {
  return [...new Set(texts)].filter((text) =>
    /[a-z]/i.test((book.translate(text) ?? text).replaceAll(kept, '')),
  )
}

/** What the page shows of one run. */
async function saidIn(scenario: Scenario<LockLabConfig, LockOp>): Promise<readonly string[]> {
  const texts = (await toldSteps(lockLab, scenario)).map(({ text }) => text)
  const untranslated: string[] = []
  const { trace, history, verdicts } = await run(lockLab, scenario, {
    keeping: { rows: 'all' },
    onStep: (_, process) => {
      const view = process.view()
      const { role, note = '' } = views.summary(view)
      const rows = views.board?.(view) ?? []
      const cells = rows.flatMap((row) => row.cells)
      texts.push(role, note, ...rows.map(({ title }) => title), ...cells.map(({ label }) => label))
      // The page shows the text of a cell as it is, in every language.
      untranslated.push(...cells.map(({ text }) => text))
    },
  })
  texts.push(...verdicts.map(({ text }) => text))
  for (const event of trace.events()) texts.push(views.sentence(event) ?? '')
  for (const event of history) {
    if (event.type === 'invoke') texts.push(views.operation(event.op))
    if (event.type === 'ok')
      texts.push(views.operation({ type: 'book', show: 'opera', node: 'n1' }, event.value))
    if (event.type === 'fail' || event.type === 'info') texts.push(event.why)
  }
  expect(untranslated.filter((text) => /[a-z]/i.test(text.replaceAll(kept, '')))).toEqual([])
  return texts
}

test('the legend and the broken rules are Chinese', () => {
  const { epoch, shapes, glyphs } = views.legend
  const pictures = [lockLab.title, epoch, ...Object.values(shapes), ...Object.values(glyphs)]
  const rules = ['exclusion', 'order of tokens', 'one holder', 'fairness', 'no herd']
  expect(english([...pictures, ...rules, ...flaws.map(({ text }) => text)])).toEqual([])
})

test.each(experiments)('what $id says is Chinese', async ({ scenario }) => {
  expect(english(await saidIn(scenario))).toEqual([])
})

test.each([0, 1, 2, 3, 4])('what a run with many faults says is Chinese, seed %i', async (seed) => {
  expect(english(await saidIn({ ...lockLab.scenario, seed }))).toEqual([])
})

test.each(['book', 'book opera n9'])('the refusal of %s is Chinese', (line) => {
  expect(() => views.console.parse(line, ['n1', 'n2'])).toThrow(
    expect.toSatisfy(({ message }: Error) => english([message]).length === 0) as Error,
  )
})

import { commonPhrasesZh, Phrasebook, run, type Scenario } from '@lockstep/sim'
import { toldSteps } from '@lockstep/sim/testing'
import { expect, test } from 'vitest'
import type { TxLabConfig } from '../../src/lab/config.ts'
import { txLab } from '../../src/lab/lab.ts'
import type { TxOp } from '../../src/lab/work.ts'

const { views, experiments, flaws, words } = txLab
const book = new Phrasebook([...commonPhrasesZh, ...(words.zh?.phrases ?? [])])

/** Names, and what people type in every language. */
const kept =
  /\b(?:lockstep\/[\w/]+|Saga|Raft|XA|AT|TCC|shop|east|west|north|transfer|deposit|audit|AMOUNT|ACCOUNT|FROM|TO|NODE|final|you|[cnr]\d+)\b/g

/** The texts in which English is left after the translation. */
function english(texts: readonly string[]): readonly string[] {
  const left = (text: string): string => (book.translate(text) ?? text).replaceAll(kept, '')
  return [...new Set(texts)].filter((text) => /[a-z]/i.test(left(text)))
}

/** Everything that the page shows of a run. */
async function saidIn(scenario: Scenario<TxLabConfig, TxOp>): Promise<readonly string[]> {
  const texts: string[] = []
  const { trace, history, verdicts } = await run(txLab, scenario, {
    keeping: { rows: 'all' },
    onStep: (_, process) => {
      const view = process.view()
      const { role, note = '' } = views.summary(view)
      const rows = views.board?.(view) ?? []
      texts.push(role, note, ...rows.flatMap(({ title, cells }) => [title, ...cells.map(labelOf)]))
    },
  })
  for (const event of trace.events()) texts.push(views.sentence(event) ?? '')
  for (const event of history) {
    if (event.type === 'invoke') texts.push(views.operation(event.op))
    else if (event.type === 'ok') texts.push(views.operation({ type: 'audit' }, event.value))
    else texts.push(event.why)
  }
  const steps = await toldSteps(txLab, scenario)
  return [...texts, ...verdicts.map(({ text }) => text), ...steps.map(({ text }) => text)]
}

function labelOf({ label }: { readonly label: string }): string {
  return label
}

test('the legend, the judges and the broken rules are Chinese', () => {
  const { epoch, shapes, glyphs } = views.legend
  const names = txLab.judges.map(({ name }) => name)
  const pictures = [txLab.title, epoch, ...Object.values(shapes), ...Object.values(glyphs)]
  expect(english([...pictures, ...names, ...flaws.map(({ text }) => text)])).toEqual([])
})

test.each(experiments)('what $id says is Chinese', async ({ scenario }) => {
  expect(english(await saidIn(scenario))).toEqual([])
})

test.each([0, 1, 2, 3, 4, 5, 6, 7])('a run with many faults is Chinese, seed %i', async (seed) => {
  expect(english(await saidIn({ ...txLab.scenario, seed }))).toEqual([])
})

test.each(['transfer', 'transfer 1 1 east west n9'])('the refusal of %s is Chinese', (line) => {
  const refusal = (): string => {
    try {
      return views.operation(views.console.parse(line, ['n1', 'n2']))
    } catch (error) {
      return error instanceof Error ? error.message : ''
    }
  }
  expect(english([refusal()])).toEqual([])
})

import type { Message } from '@lockstep/process'
import {
  commonPhrasesZh,
  commonSentencesZh,
  type Label,
  Phrasebook,
  run,
  type Scenario,
  Speaker,
} from '@lockstep/sim'
import { expect, test } from 'vitest'
import type { TxLabConfig } from '../../src/lab/config.ts'
import { txLab } from '../../src/lab/lab.ts'
import type { TxOp } from '../../src/lab/work.ts'

const { views, experiments, flaws, words } = txLab
const book = new Phrasebook([...commonPhrasesZh, ...(words.zh?.phrases ?? [])])

/** Names, and what people type in every language. */
const kept =
  /\b(?:lockstep\/[\w/]+|T[\d.]+|C\d|XID|ID|OK|tc|undo_log|Try|Confirm|Cancel|COMMIT|PREPARED?|SQL|undo log|Leader|Saga|Raft|XA|AT|TCC|shop|east|west|north|transfer|deposit|read|audit|G0|G1a|G-single|G-nonadjacent|AMOUNT|ACCOUNT|FROM|TO|NODE|final|you|[cnrs]\d+)\b/g

/** The texts in which English is left after the translation. */
function english(texts: readonly string[]): readonly string[] {
  const left = (text: string): string => (book.translate(text) ?? text).replaceAll(kept, '')
  return [...new Set(texts)].filter((text) => /[a-z]/i.test(left(text)))
}

const speaker = new Speaker({
  language: 'zh',
  sentences: { ...commonSentencesZh, ...words.zh?.sentences },
})

/** Everything that the page shows of a run. Facts are in Chinese already, and texts are not. */
async function saidIn(scenario: Scenario<TxLabConfig, TxOp>): Promise<readonly string[]> {
  const texts: string[] = []
  const labels: (Label | undefined)[] = []
  const { trace, history, verdicts } = await run(txLab, scenario, {
    keeping: { rows: 'all' },
    onStep: (id, process) => {
      const view = process.view()
      const { role, note = '' } = views.summary(view)
      const { spans = [], boxes = [] } = views.portrait?.(view, id) ?? {}
      const cells = boxes.flatMap(({ rows }) =>
        rows.flatMap((row) => [row.name, row.value, row.note]),
      )
      texts.push(role, note)
      labels.push(...spans.map(({ label }) => label), ...boxes.map(({ title }) => title), ...cells)
    },
  })
  for (const event of trace.events()) {
    labels.push(
      event.kind === 'send' ? views.glyph(event.data as Message).label : views.report?.(event),
    )
  }
  const asked = new Map(
    history.flatMap((event) => (event.type === 'invoke' ? [[event.id, event.op]] : [])),
  )
  for (const event of history) {
    if (event.type === 'invoke') texts.push(views.operation(event.op))
    else if (event.type === 'ok')
      texts.push(views.operation(asked.get(event.id) ?? { type: 'audit' }, event.value))
    else texts.push(event.why)
  }
  labels.push(...verdicts.map(({ fact }) => fact))
  return [...texts, ...labels.map((label) => (typeof label === 'object' ? speaker.say(label) : ''))]
}

test('the legend, the judges and the broken rules are Chinese', () => {
  const { epoch, shapes, glyphs } = views.legend
  const names = txLab.judges.map(({ name }) => name)
  const pictures = [txLab.title, epoch, ...Object.values(shapes), ...Object.values(glyphs)]
  expect(english([...pictures, ...names, ...flaws.map(({ text }) => text)])).toEqual([])
})

test('the outcome of a transfer stands at the end of its translation', () => {
  expect(book.translate('transfer 10 from east to west → committed')).toMatch(/10 → 已提交$/)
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

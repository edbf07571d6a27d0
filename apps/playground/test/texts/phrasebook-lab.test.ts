import { judgeLinearizable, register } from '@lockstep/check'
import { defineLab, type Phrases, writeOut } from '@lockstep/sim'
import { vocabularyOf } from '@lockstep/sim/internal'
import { afterEach, expect, test } from 'vitest'
import { labs, ways } from '../../src/areas.ts'
import { Run } from '../../src/page/run/run.ts'
import { translateFact, translateLabel, translateSummary } from '../../src/page/translate-run.ts'
import {
  loadPhrases,
  translate,
  translateMessage,
  setAreaWords,
  switchLanguage,
} from '../../src/page/texts.ts'
import { libraryOf, wordsOf } from '../../src/session/library.ts'

/** Shows a user's lab in Chinese, beside our labs. */
async function show(phrases?: Phrases): Promise<Run> {
  const words = { en: { experiments: {} }, ...(phrases && { zh: { experiments: {}, phrases } }) }
  const lab = defineLab({
    name: 'mine',
    servers: () => [],
    client: async () => {},
    judges: [],
    words,
  })
  setAreaWords(
    await wordsOf(libraryOf({ labs: [...labs, lab], tracedAreas: [] }, ways), 'zh', 'mine'),
  )
  await Promise.all([switchLanguage('zh'), loadPhrases()])
  const { scenario } = lab
  const speech = vocabularyOf(lab, writeOut(lab, scenario), [])
  return new Run({
    type: 'opened',
    request: 1,
    world: 'simulated',
    scenario,
    link: '',
    nodes: [],
    clients: [],
    epoch: 'term',
    speech,
    fromRow: 0,
  })
}

const verdictOn = (value: number, model = register(0)) =>
  judgeLinearizable(model, [
    { type: 'invoke', at: 0, client: 'c1', id: 0, op: { type: 'read' } },
    { type: 'ok', at: 1, client: 'c1', id: 0, value: { type: 'value', value } },
  ])

afterEach(() => {
  setAreaWords({})
  return switchLanguage('en')
})

test("a lab's phrasebook translates its texts, and wins over our translations", async () => {
  const phrases: Phrases = [
    ['leader', '主节点'],
    ['term {#n}', '第 {n} 届'],
    ['take {#n}', '取 {n} 张'],
    ['Linearizable: {#n} operation', '{n} 次都对'],
  ]
  const run = await show(phrases)
  expect(
    translateSummary(run, { shape: 'circle', role: 'leader', epoch: 2, note: 'term 2' }),
  ).toEqual({
    role: '主节点',
    note: '第 2 届',
  })
  expect(translate('leader', 'shape.circle')).toBe('主节点')
  expect(translateLabel(run, 'take 3', undefined)).toBe('取 3 张')
  expect(translateFact(run, verdictOn(0))).toBe('1 次都对')
  expect(translateMessage({ text: 'take 3' })).toBe('取 3 张')
})

test.each([{ phrases: [] }, { phrases: undefined }])(
  "the checkers' verdicts are Chinese with the phrases $phrases",
  async ({ phrases }) => {
    const run = await show(phrases)
    expect(translateFact(run, verdictOn(7))).toBe(
      '不满足线性一致：read（c1）返回 7，其他操作都无法解释它',
    )
    expect(translateFact(run, { ...verdictOn(7), text: 'Mine' })).toBe('Mine')
    const model = { ...register(0), describe: () => 'peek by c1 returned 7' }
    expect(translateFact(run, verdictOn(7, model))).toContain('peek（c1）返回 7')
  },
)

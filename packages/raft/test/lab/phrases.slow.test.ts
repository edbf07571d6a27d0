import type { Fact } from '@lockstep/process'
import {
  commonPhrasesZh,
  commonSentencesZh,
  Phrasebook,
  run,
  type Scenario,
  Speaker,
  swarmScenario,
} from '@lockstep/sim'
import { toldSteps } from '@lockstep/sim/testing'
import { expect, test } from 'vitest'
import { parseOperation } from '../../src/lab/console.ts'
import type { LabOp } from '../../src/lab/judges.ts'
import { raftLab } from '../../src/lab/lab.ts'
import type { RaftLabConfig } from '../../src/lab/work.ts'
import { isLong } from '../depth.ts'

const { views, experiments, flaws, words } = raftLab
const book = new Phrasebook([...commonPhrasesZh, ...(words.zh?.phrases ?? [])])
const speaker = new Speaker({
  language: 'zh',
  sentences: { ...commonSentencesZh, ...words.zh?.sentences },
})
const inChinese = (fact: Fact | undefined): string => (fact === undefined ? '' : speaker.say(fact))

/** Ids, and what people type or read in the same way in every language. */
const kept =
  /\b(?:put|get|delete|cas|range|txn|if|write|with lease|add-learner|add-voter|promote|demote|remove|you|final|grant|compact|lockstep kv recover|entryBytesMax|KEY|VALUE|FROM|TO|END|LEASE|MS|REVISION|mine|lock|etcd|API|commitIndex|nextIndex|readIndex|Leader|Follower|Ongaro|Raft|RequestVote|AppendEntries|InstallSnapshot|\d*[a-z]\d*)\b/g

/** The texts in which English is left after the translation. */
function english(texts: Iterable<string>): readonly string[] {
  return [...new Set(texts)].filter(
    (text) =>
      // An error of our own is for engineers.
      !text.includes(' threw: ') &&
      /[a-z]/i.test((book.translate(text) ?? text).replaceAll(kept, '')),
  )
}

/** What the page shows of one run, without the steps. */
async function saidIn(scenario: Scenario<RaftLabConfig, LabOp>): Promise<readonly string[]> {
  const texts: string[] = []
  const { trace, verdicts, history } = await run(raftLab, scenario, {
    keeping: { rows: 'all' },
    onStep: (_, process) => {
      const { role, epoch } = views.summary(process.view())
      texts.push(role, `${views.legend.epoch} ${epoch}`)
    },
  })
  for (const event of trace.events()) texts.push(inChinese(views.report?.(event)))
  for (const verdict of verdicts) {
    texts.push(inChinese(verdict.fact) || verdict.text)
    if (verdict.is !== 'holds') texts.push(verdict.by)
  }
  for (const event of history) {
    if (event.type === 'invoke') texts.push(views.operation(event.op))
    if (event.type === 'fail' || event.type === 'info') texts.push(event.why)
  }
  return texts
}

test('the legend and the broken rules are Chinese', () => {
  const { epoch, shapes, glyphs, around = '' } = views.legend
  const pictures = [epoch, around, ...Object.values(shapes), ...Object.values(glyphs)]
  expect(english([raftLab.title, ...pictures, ...flaws.map(({ text }) => text)])).toEqual([])
})

test.each(experiments)(
  'what $id says is Chinese, and each step has a whole sentence',
  async ({ scenario }) => {
    const steps = await toldSteps(raftLab, scenario)
    expect(steps.filter(({ text }) => /^$|[{}]|undefined/.test(text))).toEqual([])
    expect(english(await saidIn(scenario))).toEqual([])
  },
)

test.each(flaws)('what runs with $name say is Chinese', async ({ name }) => {
  const scenario = swarmScenario(raftLab, [name])
  for (const seed of isLong ? [0, 1, 2] : [0])
    expect(english(await saidIn({ ...scenario, seed }))).toEqual([])
})

test.each(['p9 x', 'get', 'put x', 'cas x', 'range a', 'grant 7', 'compact'])(
  'the refusal of %s is Chinese',
  (line) => {
    const refusal = (): string => {
      try {
        return views.operation(parseOperation(line))
      } catch (error) {
        return error instanceof Error ? error.message : ''
      }
    }
    expect(english([refusal()])).toEqual([])
  },
)

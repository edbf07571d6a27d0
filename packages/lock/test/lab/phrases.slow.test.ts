import { commonPhrasesZh, Phrasebook, run } from '@lockstep/sim'
import { expect, test } from 'vitest'
import { lockLab } from '../../src/lab/lab.ts'

const { views, flaws, words } = lockLab
const book = new Phrasebook([...commonPhrasesZh, ...(words.zh?.phrases ?? [])])

/** Names, and what people type in every language. */
const kept =
  /\b(?:Redis|Redlock|ZooKeeper|Raft|Leader|SET NX PX|SET|DEL|nil|ERR|PING|PONG|PSYNC|REPLICAOF NO ONE|REPLICAOF|book|opera\|ballet|opera n1|NODE|[a-z]\d+)\b/g

/** The texts in which English is left after the translation. */
function english(texts: Iterable<string>): readonly string[] {
  return [...new Set(texts)].filter((text) =>
    /[a-z]/i.test((book.translate(text) ?? text).replaceAll(kept, '')),
  )
}

test('the legend and the broken rules are Chinese', () => {
  const { epoch, shapes, glyphs } = views.legend
  const pictures = [lockLab.title, epoch, ...Object.values(shapes), ...Object.values(glyphs)]
  const rules = ['exclusion', 'order of tokens', 'one holder', 'fairness', 'no herd']
  expect(english([...pictures, ...rules, ...flaws.map(({ text }) => text)])).toEqual([])
})

test.each([0, 1, 2])(
  'the roles and failures of a run with many faults are Chinese, seed %i',
  async (seed) => {
    const texts = new Set<string>()
    const { history } = await run(
      lockLab,
      { ...lockLab.scenario, seed },
      {
        onStep: (_, process) => {
          const { role, note = '' } = views.summary(process.view())
          texts.add(role).add(note)
        },
      },
    )
    const reasons = history.flatMap((event) => ('why' in event ? [event.why] : []))
    expect(english([...texts, ...reasons])).toEqual([])
  },
)

test.each(['book', 'book opera n9'])('the refusal of %s is Chinese', (line) => {
  expect(() => views.console.parse(line, ['n1', 'n2'])).toThrow(
    expect.toSatisfy(({ message }: Error) => english([message]).length === 0) as Error,
  )
})

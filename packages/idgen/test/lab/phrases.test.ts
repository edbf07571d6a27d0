import { commonPhrasesZh, Phrasebook, run, type Scenario } from '@lockstep/sim'
import { expect, test } from 'vitest'
import type { IdLabConfig } from '../../src/lab/config.ts'
import type { IdOp } from '../../src/lab/work.ts'
import { idLab } from '../../src/lab/lab.ts'

const { views, flaws, words } = idLab
const book = new Phrasebook([...commonPhrasesZh, ...(words.zh?.phrases ?? [])])

/** Ids, names, and what people type in every language. */
const kept =
  /\b(?:maxmemory-policy|allkeys-random|noeviction|volatile|checksServer: false|innodb_flush_log_at_trx_commit|ids?|IDs?|UUIDs?|Redis|Snowflake|next|insert|clockBack|borrow|reserve|orders|snowflake|segment|counter|COUNT|NODE|lender|db|redis|final|you|v\d|\d*[a-z]\d*|[\da-f]+-[\da-f-]*)\b/g

/** The texts in which English is left after the translation. */
function english(texts: Iterable<string>): readonly string[] {
  return [...new Set(texts)].filter((text) =>
    /[a-z]/i.test((book.translate(text) ?? text).replaceAll(kept, '')),
  )
}

/** The roles, operations and failures of one run. */
async function saidIn(scenario: Scenario<IdLabConfig, IdOp>): Promise<readonly string[]> {
  const texts: string[] = []
  const { history } = await run(idLab, scenario, {
    onStep: (_, process) => {
      const view = process.view()
      const { role, note = '' } = views.summary(view)
      texts.push(role, note)
    },
  })
  for (const event of history) {
    if (event.type === 'invoke') texts.push(views.operation(event.op))
    if (event.type === 'fail' || event.type === 'info') texts.push(event.why)
  }
  return texts
}

test('the legend and the broken rules are Chinese', () => {
  const { epoch, shapes, glyphs } = views.legend
  const pictures = [idLab.title, epoch, ...Object.values(shapes), ...Object.values(glyphs)]
  expect(english([...pictures, ...flaws.map(({ text }) => text)])).toEqual([])
})

test.each([0, 1, 2, 3, 4])('what a run with many faults says is Chinese, seed %i', async (seed) => {
  expect(english(await saidIn({ ...idLab.scenario, seed }))).toEqual([])
})

test.each([{ evictsLeases: true }, { commits: 'unflushed' }] as const)(
  'the refusal of a server with %j is Chinese',
  async (config) => {
    const said = await saidIn({ ...idLab.scenario, config, faults: [] })
    expect(said.filter((text) => text.includes('checksServer'))).not.toEqual([])
    expect(english(said)).toEqual([])
  },
)

test.each(['next', 'next 3 snowflake n9'])('the refusal of %s is Chinese', (line) => {
  const refusal = (): string => {
    try {
      return views.operation(views.console.parse(line, ['n1', 'n2']))
    } catch (error) {
      return error instanceof Error ? error.message : ''
    }
  }
  expect(english([refusal()])).toEqual([])
})

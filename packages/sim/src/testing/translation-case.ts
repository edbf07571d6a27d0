import { type Fact, factOf, type Message } from '@lockstep/process'
import { messageOf } from '@lockstep/process/async'
import { sentencePlaceholder } from '@lockstep/process/internal'
import { labFor } from '../lab/lab-for.ts'
import type { Lab } from '../lab/lab.ts'
import { commonSentencesZh } from '../lab/sentences/zh.ts'
import { commonTranslationsZh } from '../lab/translations/zh.ts'
import type { Sentences, Words } from '../lab/words.ts'
import { run } from '../run.ts'
import type { Scenario } from '../scenario.ts'
import { swarmScenario } from '../swarm.ts'
import { writeOut } from '../write-out.ts'
import { must } from './must.ts'
import { stepsOf } from './told.ts'

/** Checks the Chinese of the static texts, the console's errors, the lessons, and runs with faults and flaws. */
export async function mustSpeakChinese<Config, Op, Value>(
  lab: Lab<Config, Op, Value>,
): Promise<void> {
  const gaps = new Gaps(lab.words)
  const { legend, console } = lab.views
  gaps.checkIds('lab', lab.name)
  gaps.checkIds('epoch', legend.epoch)
  gaps.checkIds('shape', ...Object.keys(legend.shapes))
  gaps.checkIds('glyph', ...Object.keys(legend.glyphs))
  if (legend.around !== undefined) gaps.checkIds('legend', 'around')
  if (lab.form?.name !== undefined) gaps.checkIds('system', lab.name)
  if (lab.form?.note !== undefined) gaps.checkIds('note', lab.name)
  const { settings = [], presets = [], safeguards = [] } = lab.form ?? {}
  const declared = [...settings, ...presets.flatMap((preset) => preset.settings ?? [])]
  gaps.checkIds('setting', ...declared.map(({ name }) => name))
  for (const { name, unmodelled = {} } of presets)
    gaps.checkIds(`unmodelled.${name}`, ...Object.keys(unmodelled))
  gaps.checkIds('safeguard', ...safeguards.map(({ mark }) => mark))
  gaps.checkIds('failure', ...(lab.form?.failures ?? []).map(({ name }) => name))
  const designs = (lab.form?.designs ?? []).map(({ name }) => name)
  for (const kind of ['design', 'choice.design']) gaps.checkIds(kind, ...designs)
  if (lab.form?.throughput !== undefined) gaps.checkIds('throughput', lab.name)
  gaps.checkIds('flaw', ...lab.flaws.map(({ name }) => name))
  for (const line of console.examples.flatMap((one) => [one, `?${one}`, one.replace(/ .*/, '')])) {
    try {
      console.parse(line, [])
    } catch (error) {
      gaps.checkError(messageOf(error), factOf(error))
    }
  }
  const scenarios = [
    ...lab.experiments.map(({ scenario }) => scenario),
    ...Array.from({ length: 8 }, (_, seed) => ({ ...lab.scenario, seed })),
    ...lab.flaws.map(({ name }) => swarmScenario(lab, [name])),
  ]
  for (const scenario of scenarios) await checkRun(lab, scenario, gaps)
  must(gaps.found.size === 0, `zh lacks ${[...gaps.found].join(', ')}`)
}

async function checkRun<Config, Op, Value>(
  lab: Lab<Config, Op, Value>,
  scenario: Scenario<Config, Op>,
  gaps: Gaps,
): Promise<void> {
  const { views } = labFor(lab, writeOut(lab, scenario))
  // A history keeps only the English of a failure.
  const client: typeof lab.client = ({ record, ...context }) => {
    const ending = (type: 'fail' | 'info') => (id: number, why: string, fact?: Fact) => {
      gaps.checkError(why, fact)
      record[type](id, why)
    }
    return lab.client({
      ...context,
      record: { ...record, fail: ending('fail'), info: ending('info') },
    })
  }
  const lastViews = new Map<string, unknown>()
  const result = await run({ ...lab, client }, scenario, {
    keeping: { rows: 'all' },
    onStep: (id, process) => {
      const view = process.view()
      const { role, roleFact, note = '', noteFact } = views.summary(view)
      if (roleFact === undefined && role !== '') gaps.checkIds('role', role)
      gaps.checkText(note, noteFact)
      gaps.checkFacts([roleFact, views.portrait?.(view, id)])
      lastViews.set(id, view)
    },
  })
  const { trace, verdicts, history } = result
  if (lab.live?.refuses?.(result.scenario.config) !== undefined) gaps.checkIds('reason', 'notLive')
  for (const view of lastViews.values()) gaps.checkFacts(views.log?.(view))
  for (const event of trace.events())
    gaps.checkFacts(
      event.kind === 'send' ? views.glyph(event.data as Message, event) : views.report?.(event),
    )
  for (const events of stepsOf(trace)) gaps.checkFacts(views.reportStep?.(events))
  for (const verdict of verdicts) {
    gaps.checkText(verdict.text, verdict.fact)
    if (verdict.is !== 'holds') gaps.checkIds('checker', verdict.by)
  }
  const operations = new Map<number, Op>()
  for (const event of history) {
    if (event.type === 'invoke') operations.set(event.id, event.op)
    const op = operations.get(event.id)
    if (op !== undefined)
      gaps.checkFacts(views.reportOperation?.(op, event.type === 'ok' ? event.value : undefined))
  }
}

/** Terms and commands may stay as they are, but three words in a row without any Chinese are prose. */
function isEnglish(sentence: string): boolean {
  return /[a-z]+ [a-z]+ [a-z]+/.test(sentence) && !/\p{Script=Han}/u.test(sentence)
}

/** Collects missing translations. */
class Gaps {
  readonly found = new Set<string>()
  /** The sentences that the playground uses for a run's facts. */
  readonly #sentences: Sentences
  /** Ids and errors are also looked up in the lab's translations. */
  readonly #translations: Sentences

  constructor({ zh }: Words) {
    this.#sentences = { ...commonSentencesZh, ...commonTranslationsZh, ...zh?.sentences }
    this.#translations = { ...this.#sentences, ...zh?.translations }
  }

  checkIds(kind: string, ...names: readonly string[]): void {
    for (const name of names) this.checkFacts({ say: `${kind}.${name}` }, this.#translations)
  }

  checkError(text: string, fact: Fact | undefined): void {
    this.checkText(text, fact, this.#translations)
  }

  checkText(text: string, fact: Fact | undefined, table = this.#sentences): void {
    if (fact === undefined && /[a-z]/i.test(text)) this.found.add(`a fact for '${text}'`)
    this.checkFacts(fact, table)
  }

  /** Checks every fact in `data`, at any depth. */
  checkFacts(data: unknown, table = this.#sentences): void {
    if (typeof data !== 'object' || data === null) return
    for (const value of Object.values(data)) this.checkFacts(value, table)
    if (!('say' in data) || typeof data.say !== 'string') return
    const sentence = table[data.say]
    if (sentence === undefined || isEnglish(sentence)) this.found.add(`'${data.say}'`)
    for (const [, , field = ''] of sentence?.matchAll(sentencePlaceholder) ?? [])
      if (!(field in data)) this.found.add(`the field ${field} in '${data.say}'`)
  }
}

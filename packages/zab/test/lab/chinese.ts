import {
  commonPhrasesZh,
  type Lab,
  type Label,
  Phrasebook,
  run,
  type Scenario,
  Speaker,
} from '@lockstep/sim'

/** Names, messages and commands, which are the same in every language. */
const kept =
  /\b(?:ZAB|ZooKeeper|ZOOKEEPER|Leader|Follower|Observer|LOOKING|epoch|znode|put|get|peek|delete|cas|create|alive|set|watch|latest|sync|synced|to|you|final|KEY|VALUE|FROM|TO|PATH|DATA|app|config|up|price|worker|colour|red|blue|l\.[13]\.2|f\.2\.1|\d*[a-z]\d*)\b/g

/** Finds what a lab does not say in Chinese. */
export class Chinese<Config, Op, Value> {
  readonly #lab: Lab<Config, Op, Value>
  readonly #book: Phrasebook

  constructor(lab: Lab<Config, Op, Value>) {
    this.#lab = lab
    this.#book = new Phrasebook([...commonPhrasesZh, ...(lab.words.zh?.phrases ?? [])])
  }

  /** The texts in which English is left after the translation. */
  missing(texts: Iterable<string>): readonly string[] {
    return [...new Set(texts)].filter(
      (text) =>
        // An error of our own is for engineers.
        !text.includes(' threw: ') &&
        /[a-z]/i.test((this.#book.translate(text) ?? text).replaceAll(kept, '')),
    )
  }

  /** The same for everything that the page shows of one run. */
  async missingIn(scenario: Scenario<Config, Op>): Promise<readonly string[]> {
    const { views } = this.#lab
    const texts: string[] = []
    const facts: (Label | undefined)[] = []
    const { trace, verdicts, history } = await run(this.#lab, scenario, {
      keeping: { rows: 'all' },
      onStep: (_, process) => texts.push(views.summary(process.view()).role),
    })
    for (const event of trace.events()) facts.push(views.report?.(event))
    for (const verdict of verdicts) {
      if (verdict.fact === undefined) texts.push(verdict.text)
      facts.push(verdict.fact)
      if (verdict.is !== 'holds') texts.push(verdict.by)
    }
    for (const event of history) {
      if (event.type === 'invoke') texts.push(views.operation(event.op))
      if (event.type === 'fail' || event.type === 'info') texts.push(event.why)
    }
    const speaker = new Speaker({ sentences: this.#lab.words.zh?.sentences ?? {} })
    // An unknown code or a missing field stays visible in braces.
    const said = facts.map((fact) => speaker.say(fact ?? ''))
    return [...this.missing(texts), ...said.filter((text) => text.includes('{'))]
  }
}

import type { Settings } from '../file/settings.ts'
import type { RaceDifference, RaceExcuse } from '../result.ts'
import { statementsIn } from '../run/step-log.ts'
import { type Generated, GeneratedValues } from './generated-values.ts'
import { KeyComparison, type KeyDifference } from './key-comparison.ts'
import { isExpiry, type Outcome } from './outcome.ts'
import { ResponseComparison } from './response-comparison.ts'
import { TableComparison } from './table-comparison.ts'

const differencesMax = 8

type OracleSettings = Pick<Settings, 'requests' | 'after' | 'refusal' | 'ignore'>

/** How an outcome stands to the nearest serial order. */
export interface Judgement {
  readonly isWrong: boolean
  /** Whether the rows, the keys and the responses to `after` are wrong, and not merely what a request was told. */
  readonly hasWrongData: boolean
  /** The keys that differ as they may in both a correct and a wrong service. */
  readonly unclear: readonly string[]
  /** The outboxes whose rows differ. They count attempts, and a relay may need more of those in a race. */
  readonly unclearTables: readonly string[]
  readonly excused: readonly RaceExcuse[]
}

interface SerialRun {
  readonly order: readonly number[]
  readonly outcome: Outcome
  readonly count: number
}

interface Comparison {
  readonly order: readonly number[]
  readonly keys: readonly KeyDifference[]
  readonly wrong: readonly RaceDifference[]
  readonly unclear: readonly RaceDifference[]
}

/**
 * Decides whether the rows, keys and responses of an outcome are those of one serial order. A refused request may be left
 * out of the order, because a service may refuse under contention. One without a clear response may have taken effect or not.
 */
export class SerialOracle {
  readonly responses: ResponseComparison
  readonly #tables: TableComparison
  readonly #keys: KeyComparison
  readonly #generated = new GeneratedValues()
  /** The latest run of each order of each subset of the requests. */
  readonly #serial = new Map<string, SerialRun>()
  /** The serial runs in which keys expired between two requests, as the window of a limiter does. */
  #withExpiry: readonly Omit<SerialRun, 'count'>[] = []

  constructor(settings: OracleSettings) {
    this.responses = new ResponseComparison(settings)
    this.#tables = new TableComparison(settings.ignore)
    this.#keys = new KeyComparison(settings)
  }

  get outcomes(): readonly Outcome[] {
    return [...this.#serial.values()].map(({ outcome }) => outcome)
  }

  /** The columns and keys that vary by themselves. */
  get uncompared(): readonly string[] {
    return [...this.#tables.uncompared, ...this.#keys.uncompared].sort()
  }

  /** Those of them that could hide a lost update. */
  get doubtful(): readonly string[] {
    return [...this.#tables.doubtful, ...this.#keys.doubtful].sort()
  }

  /** Each order must be added at least twice, which shows what varies by itself. */
  add(order: readonly number[], outcome: Outcome): void {
    const earlier = this.#serial.get(order.join())
    this.#serial.set(order.join(), { order, outcome, count: (earlier?.count ?? 0) + 1 })
    if (earlier === undefined) return
    this.#tables.learn(earlier.outcome, outcome)
    this.#keys.learn(earlier.outcome, outcome, earlier.count === 1)
    this.responses.learn(earlier.outcome, outcome)
    if (earlier.count === 1) this.#generated.learn(this.#generatedIn(earlier.outcome))
    this.#generated.learn(this.#generatedIn(outcome))
  }

  /** Adds a serial run that counts only for the schedules in which keys or messages expired too. */
  addWithExpiry(order: readonly number[], outcome: Outcome): void {
    this.#withExpiry = [...this.#withExpiry, { order, outcome }]
  }

  judge(outcome: Outcome): Judgement {
    const comparisons = this.#comparisons(outcome)
    const [nearest] = comparisons
    const keys = nearest?.keys ?? []
    return {
      isWrong: nearest?.wrong.length !== 0,
      hasWrongData: comparisons.every(({ wrong }) => wrong.some(({ type }) => type !== 'response')),
      unclear: keys.flatMap(({ family, ruling }) => (ruling === 'unclear' ? [family] : [])),
      unclearTables: (nearest?.unclear ?? []).flatMap(({ type, name }) =>
        type === 'rows' ? name : [],
      ),
      excused: keys.flatMap(({ family: name, ruling: reason }) =>
        reason === 'unclear' || reason === 'wrong' ? [] : [{ name, reason }],
      ),
    }
  }

  /** Whether two outcomes have the same rows and keys, apart from the noise. */
  hasSameData(a: Outcome, b: Outcome): boolean {
    return this.#tables.differences(a, b).length === 0 && this.#keys.isSame(a, b)
  }

  /** The parts of an outcome that no serial order has. If each has its order, those that the nearest order lacks. */
  differences(outcome: Outcome): readonly RaceDifference[] {
    const comparisons = this.#comparisons(outcome)
    const all = comparisons.map(({ wrong, unclear }) => [...wrong, ...unclear])
    const [[nearest = []], order] = [all, comparisons[0]?.order ?? []]
    const everywhere = nearest.filter((one) =>
      all.every((others) => others.some(({ name }) => name === one.name)),
    )
    const shown = everywhere.some(({ type }) => type !== 'response') ? everywhere : nearest
    return shown.slice(0, differencesMax).map((one) => {
      const alike = all.flatMap((others) => others.find((other) => isAlike(one, other)) ?? [])
      if (one.peer !== undefined) return one
      if (alike.length < all.length) return { ...one, order }
      const ofAll = alike.filter(
        (_, at) => comparisons[at]?.order.length === outcome.responses.size,
      )
      return { ...one, serial: [...new Set(ofAll.flatMap(({ serial }) => serial))] }
    })
  }

  #generatedIn(outcome: Outcome): readonly Generated[] {
    return [this.#tables, this.#keys, this.responses].flatMap((part) => part.generatedIn(outcome))
  }

  /** With each order that has all successful requests, the nearest first. */
  #comparisons(found: Outcome): readonly Comparison[] {
    const outboxes = outboxesIn(found)
    const hasExpiry = found.steps.some(isExpiry)
    const runs = [...this.#serial.values(), ...(hasExpiry ? this.#withExpiry : [])]
      .filter(({ outcome }) => this.responses.covers(outcome, found))
      .map((run) => {
        const all = this.#tables.differences(found, run.outcome)
        const inOutbox = all.filter(({ type, name }) => type === 'rows' && outboxes.includes(name))
        return { ...run, inOutbox, rows: all.filter((one) => !inOutbox.includes(one)) }
      })
    const alike = runs.flatMap(({ outcome, rows }) => (rows.length === 0 ? [outcome] : []))
    return runs
      .map(({ order, outcome, rows, inOutbox }) => {
        const keys = this.#keys.differences(found, outcome, alike)
        const ruled = (wanted: KeyDifference['ruling']): readonly RaceDifference[] =>
          keys.flatMap(({ ruling, difference }) => (ruling === wanted ? [difference] : []))
        const wrong = [...rows, ...ruled('wrong'), ...this.responses.differences(found, outcome)]
        if (wrong.length === 0)
          wrong.push(
            ...this.#generated.differences(this.#generatedIn(found), this.#generatedIn(outcome)),
          )
        return { order, keys, wrong, unclear: [...inOutbox, ...ruled('unclear')] }
      })
      .sort(
        (a, b) =>
          a.wrong.length - b.wrong.length ||
          Number(b.wrong[0]?.peer !== undefined) - Number(a.wrong[0]?.peer !== undefined) ||
          a.unclear.length - b.unclear.length ||
          (a.wrong.length === 0 ? a.keys.length - b.keys.length : 0),
      )
  }
}

/** The tables that a job has polled, and that the requests only insert into. */
function outboxesIn({ steps, responses }: Outcome): readonly string[] {
  const statements = statementsIn(steps)
  const used = statements.flatMap(({ actor, statement: { shape, reads, writes } }) =>
    responses.has(actor) && !shape.startsWith('insert ') ? [...reads, ...writes] : [],
  )
  return statements
    .flatMap(({ poll, statement }) => (poll ? [...statement.reads, ...statement.writes] : []))
    .filter((name) => !used.includes(name))
}

function isAlike(a: RaceDifference, b: RaceDifference): boolean {
  return (
    a.type === b.type &&
    a.name === b.name &&
    a.actor === b.actor &&
    a.row === b.row &&
    a.found === b.found
  )
}

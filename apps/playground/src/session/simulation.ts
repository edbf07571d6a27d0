import type { TraceEvent } from '@lockstep/process'
import { refusal } from '@lockstep/process/internal'
import {
  encodeLink,
  type Execution,
  execute,
  type Lab,
  type Scenario,
  type Trace,
  type Turn,
} from '@lockstep/sim'
import { historyCards } from './history-cards.ts'
import type { FromSession } from './protocol.ts'
import { isSameRow, RowsBuilder } from './rows.ts'
import { speechOf, type Told, toldOf } from './speech.ts'
import { SummaryWatch } from './summary-watch.ts'
import { refusedBy } from './wording.ts'

const rowsAChunk = 8_192
const stepsATurn = 1_000
/** The page slows down if it holds more rows than this. */
const rowsMax = 1_000_000

/** The part of a run that the page holds: the first `length` rows of a trace. */
export interface Held {
  readonly trace: Trace
  readonly length: number
}

export interface SimulationOptions {
  readonly lab: Lab
  readonly scenario: Scenario
  readonly request: number
  readonly send: (message: FromSession) => void
  readonly turn: Turn
  /** The rows that the page holds of the run before. */
  readonly before: Held | undefined
}

/**
 * Executes a scenario, and sends its rows to the page. It runs in turns, so that a newer request
 * can cancel it. Rows that are the same in the run before are not sent again.
 */
export class Simulation {
  readonly scenario: Scenario
  readonly #options: SimulationOptions
  readonly #execution: Execution<Lab['config'], unknown, unknown>
  readonly #summaries: SummaryWatch
  #rows: RowsBuilder | undefined
  /** The number of rows that were compared or sent. */
  #passed = 0
  #fromRow = 0
  #cancelled = false

  /** Throws a `ScenarioError` for a scenario that cannot run. */
  constructor(options: SimulationOptions) {
    const { lab, scenario } = options
    this.scenario = scenario
    this.#options = options
    this.#summaries = new SummaryWatch(lab.views)
    this.#execution = execute(lab, scenario, {
      keeping: { rows: 'all', hash: 'rows' },
      turn: options.turn,
      onStep: (id, process, row) => this.#summaries.look(id, process.view(), row),
    })
  }

  /** The rows that the page holds now. Until the first difference, these are rows of the run before. */
  get held(): Held | undefined {
    if (this.#rows === undefined) return this.#options.before
    return { trace: this.#execution.trace, length: this.#passed }
  }

  /** Stops the run. The request gets its answer, unless the page has rows of this run already. */
  cancel(): void {
    const { request, send } = this.#options
    if (!this.#cancelled && this.#rows === undefined) {
      send({ type: 'done', request, text: 'Done; another run has taken its place.' })
    }
    this.#cancelled = true
  }

  /** One row of this run, with its data. */
  event(row: number): TraceEvent | undefined {
    const { trace } = this.#execution
    return row < trace.length ? trace.event(row) : undefined
  }

  /** One sentence about the step of a row; `undefined` if there is no such row. */
  tell(row: number): Told | undefined {
    const { trace } = this.#execution
    if (row >= trace.length) return undefined
    const { step, at } = trace.event(row)
    const isOfStep = (other: number): boolean => {
      if (other < 0 || other >= trace.length) return false
      const event = trace.event(other)
      return event.step === step && event.at === at
    }
    let first = row
    while (isOfStep(first - 1)) first--
    const events: TraceEvent[] = []
    for (let next = first; isOfStep(next); next++) events.push(this.#whole(trace.event(next)))
    return toldOf(this.#options.lab, events)
  }

  /** A delivery with the message, which the trace keeps at its sending. */
  #whole(event: TraceEvent): TraceEvent {
    if (event.kind !== 'deliver' || event.cause < 0) return event
    return { ...event, data: this.#execution.trace.event(event.cause).data }
  }

  /** Runs to the end, or until it is cancelled. */
  async run(): Promise<void> {
    const execution = this.#execution
    const { turn, send, request, before } = this.#options
    if (before === undefined) this.#open(0)
    for (;;) {
      const ended = await execution.advance({ steps: execution.steps + stepsATurn })
      await turn()
      if (this.#cancelled) return
      this.#pass()
      if (ended) return this.#finish()
      if (this.#passed > rowsMax) {
        const error = refusal(
          'too-long',
          'The run passed {n} events and was stopped. Make it shorter: fewer operations or an earlier healMs.',
          { n: rowsMax },
        )
        send(refusedBy(error, request))
        return
      }
    }
  }

  /** Compares the new rows with the run before, and sends those that differ. */
  #pass(): void {
    const { trace } = this.#execution
    const { before } = this.#options
    if (this.#rows === undefined && before !== undefined) {
      const common = Math.min(before.length, trace.length)
      while (this.#passed < common && isSame(before.trace, trace, this.#passed)) this.#passed++
      if (this.#passed === trace.length) return
      this.#open(this.#passed)
    }
    for (; this.#passed < trace.length; this.#passed++) {
      this.#rows?.add(trace.event(this.#passed))
      if (this.#rows?.length === rowsAChunk) this.#flush()
    }
    this.#flush()
    this.#options.send({ type: 'progress', steps: this.#execution.steps, at: this.#execution.now })
  }

  #open(fromRow: number): void {
    const { lab, request, scenario, send } = this.#options
    this.#fromRow = fromRow
    this.#rows = new RowsBuilder(lab.views, fromRow)
    const { clients } = this.#execution
    const nodes = this.#execution.states().map(({ id }) => id)
    const notLive = lab.live?.refuses?.(this.#execution.scenario.config)
    send({
      type: 'opened',
      request,
      world: 'simulated',
      scenario,
      link: encodeLink(scenario),
      nodes,
      clients,
      epoch: lab.views.legend.epoch,
      speech: speechOf(lab, this.#execution.scenario, [...nodes, ...clients]),
      ...(notLive !== undefined && { notLive }),
      fromRow,
    })
  }

  #flush(): void {
    const { send } = this.#options
    const rows = this.#rows
    if (rows === undefined) return
    if (rows.length > 0) send({ type: 'rows', rows: rows.take() })
    const changes = this.#summaries.take(this.#fromRow)
    if (changes.length > 0) send({ type: 'summaries', fromRow: this.#fromRow, changes })
  }

  #finish(): void {
    const { lab, send } = this.#options
    if (this.#rows === undefined) this.#open(this.#passed)
    const run = this.#execution.finish()
    send({ type: 'history', operations: historyCards(run.history, lab.views) })
    send({
      type: 'judged',
      verdict: run.verdict,
      verdicts: run.verdicts,
      traceHash: run.traceHash,
      steps: run.steps,
      end: run.end,
      marks: Object.fromEntries(run.marks),
    })
  }
}

function isSame(one: Trace, two: Trace, row: number): boolean {
  return isSameRow(one.event(row), two.event(row))
}

import type { NodeId, Verdict } from '@lockstep/process'
import { execute, type Lab, labFor, type Scenario } from '@lockstep/sim'
import {
  chunksOf,
  describeStep,
  FaultEvents,
  historyCards,
  type OperationCard,
  operatorsOf,
  type Rows,
  type RunVocabulary,
  stepAround,
  type StepDescription,
  type SummaryChange,
  SummaryTracker,
  vocabularyOf,
} from '@lockstep/sim/internal'

/** The data that lets the page replay a run without executing its code. */
export interface Recording {
  readonly lab: string
  readonly seed: number
  /** The lab's name for an epoch, such as 'term'. */
  readonly epoch: string
  readonly nodes: readonly NodeId[]
  readonly clients: readonly NodeId[]
  readonly speech: RunVocabulary
  readonly rows: readonly Rows[]
  readonly changes: readonly SummaryChange[]
  readonly operations: readonly OperationCard[]
  readonly verdicts: readonly Verdict[]
  readonly steps: number
  /** Each step's description, with its first row. */
  readonly told: readonly (readonly [row: number, told: StepDescription])[]
  /** The participants and time window to draw, if the trial specifies them. */
  readonly cast?: readonly NodeId[]
  readonly windowMs?: readonly [from: number, to: number]
}

/** Runs a scenario, and records what the page draws. */
export async function record(given: Lab, scenario: Scenario): Promise<Recording> {
  const summaries = new SummaryTracker(given.views)
  const execution = execute(given, scenario, {
    keeping: { rows: 'all', hash: 'rows' },
    onStep: (id, process, row) => summaries.observe(id, process.view(), row),
  })
  const lab = labFor(given, execution.scenario)
  const nodes = execution.states().map(({ id }) => id)
  const clients = [...new Set([...execution.clients, ...operatorsOf(execution.scenario)])]
  await execution.advance()
  const { trace } = execution
  const faults = new FaultEvents(lab, execution.scenario, nodes)
  faults.follow(trace, execution.faults)
  const events = [...trace.events()]
  const firsts = events.filter(
    ({ row, step, at }) => step !== events[row - 1]?.step || at !== events[row - 1]?.at,
  )
  const { history, verdicts, steps } = execution.finish()
  return {
    lab: given.name,
    seed: scenario.seed,
    epoch: lab.views.legend.epoch,
    nodes,
    clients,
    speech: vocabularyOf(lab, execution.scenario),
    rows: chunksOf(lab.views, events, faults.notes),
    changes: summaries.take(0),
    operations: historyCards(history, lab.views),
    verdicts,
    steps,
    told: firsts.map(({ row }) => [row, describeStep(lab, stepAround(trace, row))]),
  }
}

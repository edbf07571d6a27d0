import type { NodeId, Verdict } from '@lockstep/process'
import { type Lab, platformTurn, type Scenario } from '@lockstep/sim'
import type { OperationCard, Rows, RunVocabulary, SummaryChange } from '../../session/protocol.ts'
import { Simulation } from '../../session/simulation.ts'
import type { StepDescription } from '../../session/vocabulary.ts'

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

/** Runs a scenario as a session would, and records the messages for the page. */
export async function record(lab: Lab, scenario: Scenario): Promise<Recording> {
  const rows: Rows[] = []
  const changes: SummaryChange[] = []
  let rest: Partial<Recording> = {}
  const simulation = new Simulation({
    lab,
    scenario,
    request: 0,
    turn: platformTurn(),
    before: undefined,
    send: (message) => {
      if (message.type === 'rows') rows.push(message.rows)
      else if (message.type === 'summaries') changes.push(...message.changes)
      else if (message.type === 'history') rest = { ...rest, operations: message.operations }
      else if (message.type === 'judged') {
        rest = { ...rest, verdicts: message.verdicts, steps: message.steps }
      } else if (message.type === 'opened') {
        const { nodes, clients, epoch, speech } = message
        rest = { ...rest, nodes, clients, epoch, speech }
      }
    },
  })
  await simulation.run()
  const steps = rows.flatMap(({ step }) => step)
  const times = rows.flatMap(({ at }) => at)
  const told = steps.flatMap((step, row) => {
    const isFirst = step !== steps[row - 1] || times[row] !== times[row - 1]
    const description = isFirst ? simulation.describeStepAt(row) : undefined
    return description === undefined ? [] : [[row, description] as const]
  })
  return { ...(rest as Recording), lab: lab.name, seed: scenario.seed, rows, changes, told }
}

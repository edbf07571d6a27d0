/** The tasks of a swarm or campaign. They are deterministic, so they can be rerun anywhere. */
import type { Verdict } from '@lockstep/process'
import {
  decodeLink,
  encodeLink,
  type Lab,
  parseScenario,
  type Run,
  type Scenario,
  shrink,
  swarm,
  type SwarmReport,
} from '@lockstep/sim'

/** Run a range of seeds. */
export interface RangeTask {
  readonly type: 'range'
  readonly firstSeed: number
  readonly runs: number
  readonly guided: boolean
  /** Whether the range continues after a violation, and lists its failures. */
  readonly goesOn: boolean
}

/** Shrink the scenario of a link, and keep its cause. */
export interface ShrinkTask {
  readonly type: 'shrink'
  readonly link: string
  readonly cause: string
}

export type Task = RangeTask | ShrinkTask

/** A violating run: the checker's message, and the fragment of its link. */
export interface Example {
  readonly text: string
  readonly link: string
}

/** All violations of one checker that have one cause. */
export interface Failure extends Example {
  readonly by: string
  readonly cause: string
  readonly firstSeed: number
  readonly count: number
  readonly isShrunk: boolean
}

export interface RangeReport {
  readonly report: SwarmReport
  /** In the order of their first seeds. */
  readonly failures: readonly Failure[]
}

/** Executes tasks: threads of this process, or workers on other machines. */
export interface TaskExecutor {
  range(task: RangeTask): Promise<RangeReport>
  /** Takes priority over queued ranges. `null` if the scenario does not fail again. */
  shrink(task: ShrinkTask): Promise<Example | null>
}

/** A checker's messages are arbitrary. Causes beyond this number count as one. */
export const causesMax = 32
export const textLengthMax = 1000
const others = { by: 'any checker', cause: 'other causes' }

/** A violation's message without the parts that differ from run to run. */
export function causeOfViolation(verdict: Verdict): string {
  const { text } = verdict
  // After the colon, a history checker lists the operations involved.
  const [claim = ''] = 'operations' in verdict ? text.split(': ') : [text]
  return claim
    .slice(0, textLengthMax)
    .replaceAll(/"[^"]*"|[\w.-]*\d\w*/g, '…')
    .replaceAll(/…(?:(?:, |:| and )…)+/g, '…')
}

/** Merges a later failure into the one with the same checker and cause, or appends it. */
export function withFailure(failures: readonly Failure[], later: Failure): readonly Failure[] {
  const index = failures.findIndex(({ by, cause }) => by === later.by && cause === later.cause)
  const known = failures[index] ?? failures[causesMax]
  if (known === undefined) {
    return [...failures, failures.length < causesMax ? later : { ...later, ...others }]
  }
  return failures.map((one) => (one === known ? { ...one, count: one.count + later.count } : one))
}

/** Executes the tasks of a scenario in this thread. */
export function inlineExecutor(lab: Lab, scenario: Scenario): TaskExecutor {
  return {
    async range({ firstSeed, runs, guided, goesOn }) {
      let failures: readonly Failure[] = []
      const onViolation = (run: Run, by: string): void => {
        const cause = causeOfViolation(run.verdict)
        const first = { by, cause, firstSeed: run.scenario.seed, count: 1, isShrunk: false }
        failures = withFailure(failures, { ...first, ...exampleOf(run) })
      }
      const options = { firstSeed, runs, guided, ...(goesOn && { onViolation }) }
      const report = await swarm(lab, scenario, options)
      return { report, failures }
    },
    async shrink({ link, cause }) {
      const shrunk = await shrink(lab, parseScenario(decodeLink(link), [lab]), {
        isSame: (verdict) => cause === others.cause || causeOfViolation(verdict) === cause,
      })
      return shrunk === undefined ? null : exampleOf(shrunk)
    },
  }
}

function exampleOf({ verdict, scenario }: { verdict: Verdict; scenario: Scenario }): Example {
  return { text: verdict.text.slice(0, textLengthMax), link: encodeLink(scenario) }
}

/** Dispatches a task by its type. */
export function perform(executor: TaskExecutor, task: Task): Promise<RangeReport | Example | null> {
  return task.type === 'range' ? executor.range(task) : executor.shrink(task)
}

/** The pieces of a swarm or a campaign. Each gives the same answer, wherever and however often it runs. */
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
  /** Whether the range goes on after a violation, and lists its failures. */
  readonly goesOn: boolean
}

/** Shrink the scenario of a link, and keep its cause. */
export interface ShrinkTask {
  readonly type: 'shrink'
  readonly link: string
  readonly cause: string
}

export type Task = RangeTask | ShrinkTask

/** A run that violates: the sentence of the judge, and the fragment of its link. */
export interface Example {
  readonly text: string
  readonly link: string
}

/** All violations of one judge that have one cause. */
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

/** Carries out tasks: threads of this process, or workers on other machines. */
export interface Crew {
  range(task: RangeTask): Promise<RangeReport>
  /** Goes before the ranges that wait. `null` if the scenario does not fail again. */
  shrink(task: ShrinkTask): Promise<Example | null>
}

/** A judge may put anything into its sentences. Causes beyond this number count as one. */
export const causesMax = 32
export const textLengthMax = 1000
const others = { by: 'any checker', cause: 'other causes' }

/** The sentence of a violation without the parts that differ from run to run. */
export function causeOfViolation(verdict: Verdict): string {
  const { text } = verdict
  // After the colon, a judge of histories tells the story of its operations.
  const [claim = ''] = 'operations' in verdict ? text.split(': ') : [text]
  return claim
    .slice(0, textLengthMax)
    .replaceAll(/"[^"]*"|[\w.-]*\d\w*/g, '…')
    .replaceAll(/…(?:(?:, |:| and )…)+/g, '…')
}

/** Counts a later failure with the one of the same judge and cause, or appends it. */
export function withFailure(failures: readonly Failure[], later: Failure): readonly Failure[] {
  const index = failures.findIndex(({ by, cause }) => by === later.by && cause === later.cause)
  const known = failures[index] ?? failures[causesMax]
  if (known === undefined) {
    return [...failures, failures.length < causesMax ? later : { ...later, ...others }]
  }
  return failures.map((one) => (one === known ? { ...one, count: one.count + later.count } : one))
}

/** Carries out the tasks of a scenario in this thread. */
export function crewOfOne(lab: Lab, scenario: Scenario): Crew {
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

/** Gives a task of either kind to a crew. */
export function perform(crew: Crew, task: Task): Promise<RangeReport | Example | null> {
  return task.type === 'range' ? crew.range(task) : crew.shrink(task)
}

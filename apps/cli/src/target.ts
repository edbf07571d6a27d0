import { existsSync, readFileSync } from 'node:fs'
import {
  decodeLink,
  type Experiment,
  type Lab,
  parseScenario,
  type Scenario,
  ScenarioError,
} from '@lockstep/sim'
import { labNamed, labs } from '@lockstep/playground/areas'
import { isLabFile, loadLab } from '@lockstep/playground/load-lab'
import { messageOf } from '@lockstep/process/async'
import { UsageError } from './terminal/usage.ts'

/** The scenario that `lockstep run` runs, and where it comes from. */
export interface Target {
  readonly lab: Lab
  readonly scenario: Scenario
  /** Absent for a file or a link. */
  readonly experiment: Experiment | undefined
  /** Whether the scenario comes from a file or a link. */
  readonly isStored: boolean
}

/**
 * Finds an experiment by its id, a scenario file by its path, or a scenario in a link. The file of a lab stands
 * for its usual scenario. `labFile` adds a lab to the areas.
 */
export async function resolveTarget(target: string, labFile: string | undefined): Promise<Target> {
  if (isLabFile(target)) {
    const lab = await loadLab(target)
    return { lab, scenario: lab.scenario, experiment: undefined, isStored: false }
  }
  const own = labFile === undefined ? undefined : await loadLab(labFile)
  const known = own === undefined ? labs : [own, ...labs]
  const experiment = known.flatMap(({ experiments }) => experiments).find(({ id }) => id === target)
  const scenario = experiment?.scenario ?? readScenario(target, known)
  const lab = own?.name === scenario.lab ? own : labNamed(scenario.lab)
  return { lab, scenario, experiment, isStored: experiment === undefined }
}

/** Throws a `UsageError` for a flaw that the lab does not have. */
export function checkFlaws(lab: Lab, flaws: readonly string[]): void {
  const names = lab.flaws.map(({ name }) => name)
  const unknown = flaws.find((flaw) => !names.includes(flaw))
  if (unknown !== undefined) {
    throw new UsageError(
      `The lab '${lab.name}' has no flaw called '${unknown}'. Choose one of: ${names.join(', ')}.`,
    )
  }
}

function readScenario(target: string, known: readonly Lab[]): Scenario {
  try {
    return parseScenario(readData(target), known)
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error
    const hint = error.path === 'lab' ? '\nName the file of your own lab with --lab.' : ''
    throw new UsageError(`This scenario cannot run. ${error.message}${hint}`)
  }
}

function readData(target: string): unknown {
  const fragment = target.indexOf('#')
  if (fragment >= 0) return decodeLink(target.slice(fragment + 1))
  if (!existsSync(target)) {
    throw new UsageError(
      `There is no experiment and no file called '${target}'. 'lockstep list' shows the experiments.`,
    )
  }
  try {
    return JSON.parse(readFileSync(target, 'utf8'))
  } catch (error) {
    const reason = messageOf(error)
    throw new UsageError(`${target} is not a JSON file: ${reason}`)
  }
}

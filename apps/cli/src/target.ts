import { existsSync } from 'node:fs'
import {
  blankScenario,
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
import { readText } from './terminal/text-file.ts'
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
 * Finds an experiment by its id or by its page URL, a scenario file by its path, or a scenario in a link. The
 * file of a lab stands for its default scenario. `labFile` adds a lab to the areas.
 */
export async function resolveTarget(target: string, labFile: string | undefined): Promise<Target> {
  if (isLabFile(target)) {
    const lab = await loadLab(target)
    return { lab, scenario: lab.scenario, experiment: undefined, isStored: false }
  }
  const own = labFile === undefined ? undefined : await loadLab(labFile)
  const known = own === undefined ? labs : [own, ...labs]
  const wanted = experimentIdOf(target)
  const experiment = known.flatMap(({ experiments }) => experiments).find(({ id }) => id === wanted)
  const scenario = experiment?.scenario ?? (await readScenario(target, known))
  const lab = own?.name === scenario.lab ? own : labNamed(scenario.lab)
  return { lab, scenario, experiment, isStored: experiment === undefined }
}

/** The blank experiment of a lab, by the lab's name or file. `labFile` adds a lab to the areas. */
export async function blankTarget(source: string, labFile: string | undefined): Promise<Target> {
  const own = labFile === undefined ? undefined : await loadLab(labFile)
  const lab = own?.name === source ? own : await loadLab(source)
  return { lab, scenario: blankScenario(lab), experiment: undefined, isStored: false }
}

/** The ID in a page URL that has no scenario of its own, or else the target itself. */
export function experimentIdOf(target: string): string {
  const inAddress = fragmentOf(target) ? undefined : /[?&]experiment=([\w-]+)/.exec(target)?.[1]
  return inAddress ?? target.trim()
}

/** What follows the `#` of a link. Some chats and mail programs escape that character. */
function fragmentOf(target: string): string | undefined {
  return /(?:#|%23)(.*)/s.exec(target)?.[1]
}

async function readScenario(target: string, known: readonly Lab[]): Promise<Scenario> {
  try {
    return parseScenario(await readData(target, known), known)
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error
    const hint = error.path === 'lab' ? '\nName the file of your own lab with --lab.' : ''
    throw new UsageError(`This scenario cannot run. ${error.message}${hint}`)
  }
}

async function readData(target: string, known: readonly Lab[]): Promise<unknown> {
  if (!existsSync(target)) {
    const fragment = fragmentOf(target)
    if (fragment !== undefined) return decodeLink(fragment)
    const isLab = known.some(({ name }) => name === target)
    const hint = isLab ? "\nAdd --new to start from this lab's blank experiment." : ''
    throw new UsageError(
      `There is no experiment and no file called '${experimentIdOf(target)}'. 'lockstep list' shows the experiments.${hint}`,
    )
  }
  const text = await readText(target)
  try {
    return JSON.parse(text)
  } catch (error) {
    const reason = messageOf(error)
    throw new UsageError(`${target} is not a JSON file: ${reason}`)
  }
}

import { existsSync } from 'node:fs'
import {
  decodeLink,
  type Experiment,
  type Lab,
  parseScenario,
  type Scenario,
  ScenarioError,
} from '@lockstep/sim'
import { labNamed, labs } from '@lockstep/playground/areas'
import { leadingLesson, originalNamed, splitLink } from '@lockstep/playground/internal'
import { isLabFile, loadLab } from '@lockstep/playground/load-lab'
import { messageOf } from '@lockstep/process/async'
import { newExperiment, openingScenario } from '@lockstep/sim/internal'
import { parseJsonText } from './terminal/json-text.ts'
import { readText } from './terminal/text-file.ts'
import { UsageError } from './terminal/usage.ts'

/** The scenario that `lockstep run` runs, and where it comes from. */
export interface Target {
  readonly lab: Lab
  /** The name or the file from which another thread loads the lab. */
  readonly source: string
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
    return { lab, source: target, scenario: lab.scenario, experiment: undefined, isStored: false }
  }
  const own = labFile === undefined ? undefined : await loadLab(labFile)
  const known = own === undefined ? labs : [own, ...labs]
  const lessons = known.flatMap(({ experiments }) => experiments)
  const experiment = experimentIn(target, lessons)
  const scenario = experiment?.scenario ?? (await readScenario(target, known))
  const lab = own?.name === scenario.lab ? own : labNamed(scenario.lab)
  const source = (lab === own ? labFile : undefined) ?? lab.name
  return { lab, source, scenario, experiment, isStored: experiment === undefined }
}

/** The blank experiment of a lab, by the lab's name or file, or that of an original such as etcd. `labFile` adds a lab to the areas. */
export async function blankTarget(name: string, labFile: string | undefined): Promise<Target> {
  const own = labFile === undefined ? undefined : await loadLab(labFile)
  const original = own?.name === name ? undefined : originalNamed(name)
  const lab = own?.name === name ? own : await loadLab(original?.lab ?? name)
  const source = (lab === own ? labFile : undefined) ?? original?.lab ?? name
  const scenario = original ? openingScenario(lab, original.like) : newExperiment(lab)
  return { lab, source, scenario, experiment: undefined, isStored: false }
}

/** Finds an experiment by its id, or by a page URL that has no scenario of its own. */
export function experimentIn<Lesson extends { readonly id: string }>(
  target: string,
  lessons: readonly Lesson[],
): Lesson | undefined {
  const { experiment } = partsOf(target)
  if (experiment !== undefined) return leadingLesson(experiment, lessons)
  return lessons.find(({ id }) => id === target.trim())
}

/** The encoded scenario of a link, or else the experiment that it names. */
function partsOf(target: string): { readonly link?: string; readonly experiment?: string } {
  const [before, fragment] = splitLink(target)
  const [link = ''] = fragment.split('&')
  if (link !== '') return { link }
  const experiment = new URLSearchParams(/[?&]experiment=.*/s.exec(before)?.[0]).get('experiment')
  if (experiment !== null) return { experiment }
  return target.includes('#') ? { link } : {}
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
    const { link, experiment = target.trim() } = partsOf(target)
    if (link !== undefined) return decodeLink(link)
    const isLab = known.some(({ name }) => name === target)
    const hint = isLab ? "\nAdd --new to start from this lab's blank experiment." : ''
    throw new UsageError(
      `There is no experiment and no file called '${experiment}'. 'lockstep list' shows the experiments.${hint}`,
    )
  }
  const text = await readText(target)
  try {
    return parseJsonText(text, target)
  } catch (error) {
    const reason = messageOf(error)
    throw new UsageError(`${target} is not a JSON file: ${reason}`)
  }
}

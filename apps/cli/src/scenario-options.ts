/** Options shared by `run` and `vary`, which choose one scenario and change it. */
import { checkNames, type Scenario, ScenarioError, withSettings } from '@lockstep/sim'
import type { Command } from 'commander'
import { checkFlaws } from './flaws.ts'
import { blankTarget, resolveTarget, type Target } from './target.ts'
import { repeated, seed } from './terminal/arguments.ts'
import { printDiagnostic } from './terminal/output.ts'
import { setOption } from './terminal/set-option.ts'
import { shellWord } from './terminal/shell-word.ts'
import { UsageError } from './terminal/usage.ts'

export interface ScenarioFlags {
  readonly new?: boolean
  readonly lab?: string
  readonly seed?: number
  readonly flaw?: readonly string[]
  readonly set?: Readonly<Record<string, string>>
}

/** Adds the target and the options that change its scenario to a command. */
export function withScenarioFlags(command: Command): Command {
  return (
    command
      .argument('<target>', 'an experiment, a scenario file, a link, or the file of a lab')
      .option('--new', "start from a blank experiment; the target is a lab's name or file")
      .option('--lab <file>', 'the file of your own lab, if the target belongs to it')
      .option('--seed <number>', 'run it under another seed', seed)
      .option('--flaw <name>', 'break a rule on purpose; may be given more than once', repeated)
      // Each setting reads the text as its own type.
      .addOption(setOption((text) => text))
  )
}

/** A target, and its scenario under the options. Warns of names in a file or a link that the scenario lacks. */
export async function resolveScenario(
  name: string,
  flags: ScenarioFlags,
): Promise<{ readonly target: Target; readonly scenario: Scenario }> {
  const target = await (flags.new === true ? blankTarget : resolveTarget)(name, flags.lab)
  const scenario = adjusted(target, flags)
  if (!target.isStored) return { target, scenario }
  for (const { message } of orUsageError(cannotRun, () => checkNames(target.lab, scenario)))
    printDiagnostic(`lockstep: Warning: ${message}. That name has no effect.`)
  return { target, scenario }
}

/** The scenario of a target under the options. Throws a `UsageError` that begins with `problem` for a bad setting. */
export function adjusted(
  { lab, scenario }: Target,
  { seed: given, flaw = [], set }: ScenarioFlags,
  problem = 'This scenario cannot run with these settings.',
): Scenario {
  checkFlaws(lab, flaw)
  const chosen = {
    ...scenario,
    ...(given === undefined ? {} : { seed: given }),
    ...(flaw.length === 0 ? {} : { flaws: flaw }),
  }
  return set === undefined ? chosen : orUsageError(problem, () => withSettings(lab, chosen, set))
}

/** The command that runs a target under the options. */
export function runCommandOf(name: string, flags: ScenarioFlags): string {
  const { lab, seed: given, flaw = [], set = {} } = flags
  const words = [
    name,
    ...(flags.new === true ? ['--new'] : []),
    ...(lab === undefined ? [] : ['--lab', lab]),
    ...flaw.flatMap((one) => ['--flaw', one]),
    ...Object.entries(set).flatMap(([key, value]) => ['--set', `${key}=${value}`]),
    ...(given === undefined ? [] : ['--seed', String(given)]),
  ]
  return `npx lockstep run ${words.map(shellWord).join(' ')}`
}

export const cannotRun = 'This scenario cannot run.'

/** Turns a `ScenarioError` of `body` into a `UsageError` that begins with `problem`. */
export function orUsageError<Result>(problem: string, body: () => Result): Result {
  try {
    return body()
  } catch (error) {
    throw error instanceof ScenarioError ? new UsageError(`${problem} ${error.message}`) : error
  }
}

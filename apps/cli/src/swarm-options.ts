/** Options shared by `swarm` and `campaign`. */
import { availableParallelism } from 'node:os'
import { loadLab } from '@lockstep/playground/load-lab'
import {
  type FaultKind,
  faultKinds,
  type Lab,
  parseScenario,
  type Scenario,
  ScenarioError,
  settingsOf,
  type SettingValue,
  swarmScenario,
  withSettings,
} from '@lockstep/sim'
import { withoutConflicts } from '@lockstep/sim/internal'
import { type Command, InvalidArgumentError, Option } from 'commander'
import { printAdjustments } from './adjustments.ts'
import { checkFlaws } from './flaws.ts'
import { repeated, seed, integerBetween } from './terminal/arguments.ts'
import { printDiagnostic } from './terminal/output.ts'
import { setOption } from './terminal/set-option.ts'
import { UsageError } from './terminal/usage.ts'

export interface SwarmFlags {
  readonly runs: number
  readonly seed: number
  readonly flaw?: readonly string[]
  readonly fault?: readonly FaultKind[]
  readonly nodes?: number
  readonly set?: Readonly<Record<string, SettingValue>>
  readonly workers: number
  /** In seconds. */
  readonly runTimeout: number
  readonly json?: boolean
}

export const runTimeoutSecondsDefault = 60

/** Adds the lab and the options of a search to a command. `runs` is their default number. */
export function withSwarmFlags(command: Command, runs: number): Command {
  return command
    .argument('<lab>', "a lab that 'lockstep list' shows, or a file such as ./my-lab.ts")
    .option('--runs <number>', 'how many runs', integerBetween(1, 2 ** 32), runs)
    .option('--seed <number>', 'the first seed', seed, 0)
    .option(
      '--flaw <name>',
      "break a rule on purpose (see 'lockstep list --flaws'); may be given more than once",
      repeated,
    )
    .option('--fault <kind>', 'add a kind of fault; may be given more than once', faultKind)
    .option(
      '--nodes <number>',
      'how many nodes; by default as many as the lab has',
      integerBetween(1, 25),
    )
    .addOption(setOption())
    .addOption(workersOption())
    .option(
      '--run-timeout <seconds>',
      'a run that takes longer is a failure',
      integerBetween(1, 86_400),
      runTimeoutSecondsDefault,
    )
    .option('--json', 'print one JSON document')
}

export function workersOption(): Option {
  return new Option('--workers <number>', 'threads')
    .argParser(integerBetween(1, 256))
    .default(availableParallelism())
}

/** Collects kinds of faults. */
function faultKind(text: string, before: readonly FaultKind[] | undefined): readonly FaultKind[] {
  const kind = faultKinds.find((one) => one === text)
  if (kind === undefined) {
    throw new InvalidArgumentError(`Choose one of: ${faultKinds.join(', ')}.`)
  }
  return [...(before ?? []), kind]
}

/** The lab and the scenario to search. Throws a `UsageError` for invalid options. */
export async function resolveSwarm(
  source: string,
  options: SwarmFlags,
): Promise<{ readonly lab: Lab; readonly scenario: Scenario }> {
  const { runs, flaw: flaws = [] } = options
  const lab = await loadLab(source)
  checkFlaws(lab, flaws)
  if (options.seed + runs > 2 ** 32) {
    throw new UsageError('Seeds end at 4294967295. Choose a smaller --seed or fewer --runs.')
  }
  const defaults = swarmScenario(lab, flaws, options.fault)
  if (options.fault !== undefined && !('kinds' in defaults.faults)) {
    printDiagnostic('--fault has no effect: this scenario lists its faults, and draws none.')
  }
  const { nodes, set } = options
  if (nodes === undefined && set === undefined) return { lab, scenario: defaults }
  try {
    const sized = { ...defaults, ...(nodes !== undefined && { nodes }) }
    return { lab, scenario: withSwarmSettings(lab, sized, set ?? {}) }
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error
    throw new UsageError(`The lab cannot run with these options: ${error.message}`)
  }
}

/**
 * The keys of the lab's config are set directly. `withSettings` would refuse one that has no effect beside the
 * settings of one seed, although other seeds draw other settings.
 */
function withSwarmSettings(
  lab: Lab,
  scenario: Scenario,
  set: Readonly<Record<string, SettingValue>>,
): Scenario {
  const names = settingsOf(lab, lab.scenario).map(({ name }) => name)
  const isConfig = ([name]: readonly [string, SettingValue]): boolean =>
    Object.hasOwn(lab.config, name) || !(names.includes(name) || name.includes('.'))
  const entries = Object.entries(set)
  const config = { ...scenario.config, ...Object.fromEntries(entries.filter(isConfig)) }
  const parsed = parseScenario({ ...scenario, config }, [lab])
  const { scenario: configured, adjustments } = withoutConflicts(lab, parsed, Object.keys(set))
  printAdjustments(adjustments)
  const others = Object.fromEntries(entries.filter((entry) => !isConfig(entry)))
  if ('seed' in others) throw new UsageError('Choose the first seed with --seed.')
  return entries.every(isConfig) ? configured : withSettings(lab, configured, others)
}

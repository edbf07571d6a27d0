import type { Milliseconds } from '@lockstep/process'
import { checkOptions, option, type OptionRules } from '@lockstep/process/async'
import { type Lab, type ResolvedScenario, type Server, writeOut } from '@lockstep/sim'
import { configLimits } from '@lockstep/sim/internal'
import * as v from 'valibot'
import { OptionError } from './option-error.ts'

/** The user's configuration of a live cluster. */
export interface LiveOptions {
  /** The number of initial members. */
  readonly nodes: number
  /** The lab's deliberate bugs to enable, by name. */
  readonly flaws?: readonly string[]
  /** Settings of the lab, by name. */
  readonly settings?: Readonly<Record<string, unknown>>
  /** How long a client retries one operation. */
  readonly timeoutMs?: Milliseconds
}

const rules: OptionRules<LiveOptions> = {
  nodes: option.required(option.count({ min: 0 })),
  flaws: (flaws) => (Array.isArray(flaws ?? []) ? undefined : 'an array of names'),
  settings: option.any,
  timeoutMs: option.duration({ min: 0, max: Number.POSITIVE_INFINITY }),
}

/**
 * The scenario from which a lab builds live nodes and clients. It has no generated workload or faults, since
 * users supply both. Throws an `OptionError`, or an `InvalidOptionError` for a wrong type or name.
 */
export function liveScenario(lab: Lab, options: LiveOptions): ResolvedScenario {
  checkOptions(options, rules)
  const { nodes, flaws = [], settings = {}, timeoutMs = 5_000 } = options
  const { live } = lab
  if (live === undefined) throw new OptionError('lab', `The lab '${lab.name}' does not run live.`)
  const flawNames = lab.flaws.map(({ name }) => name)
  checkNames(lab, 'flaw', flawNames, flaws)
  checkNames(lab, 'setting', settingNamesOf(lab), Object.keys(settings))
  checkSettings(lab, settings)
  const scenario = writeOut(lab, {
    ...lab.scenario,
    nodes,
    flaws,
    config: { ...live.config, ...settings },
    work: { script: [], timeoutMs },
    faults: [],
  })
  const refusal = live.refuses?.(scenario.config)
  if (refusal !== undefined) throw new OptionError('settings', refusal)
  try {
    lab.processes(scenario)
    return scenario
  } catch (error) {
    // Each setting is valid, but the lab rejects the combination.
    if (error instanceof RangeError) throw new OptionError('settings', error.message)
    throw error
  }
}

/** The participants that run as OS processes: nodes and services. */
export function serversOf(lab: Lab, scenario: ResolvedScenario): readonly Server[] {
  return lab.processes(scenario).filter((one) => one.is !== 'client')
}

/** A setting without a default, such as the textbook variant of a protocol, is found in the schema or in the experiments. */
function settingNamesOf({ config, experiments, schemas }: Lab): readonly string[] {
  const configs = [config, ...experiments.map(({ scenario }) => scenario.config ?? {})]
  const declared = configLimits(schemas.config, config).keys()
  return [...new Set([...configs.flatMap((one) => Object.keys(one)), ...declared])]
}

/** Rejects names that the lab does not have. A misspelt flaw would otherwise be silently ignored. */
function checkNames(
  lab: Lab,
  kind: 'flaw' | 'setting',
  known: readonly string[],
  given: readonly string[],
): void {
  const unknown = given.find((name) => !known.includes(name))
  if (unknown === undefined) return
  const text = `The lab '${lab.name}' has no ${kind} called '${unknown}'.`
  const choice = known.length === 0 ? '' : ` Choose one of: ${known.join(', ')}.`
  throw new OptionError(`${kind}s`, `${text}${choice}`)
}

function checkSettings(lab: Lab, settings: Readonly<Record<string, unknown>>): void {
  const result = v.safeParse(lab.schemas.config, settings, { abortEarly: true })
  if (result.success) return
  const [issue] = result.issues
  throw new OptionError('settings', `${v.getDotPath(issue) ?? ''}: ${issue.message}`)
}

import { noteDefaultPreset } from '../lab/default-preset.ts'
import type { Lab } from '../lab/lab.ts'
import { presetOf } from '../lab/preset.ts'
import { mixOf } from '../load.ts'
import type { Load, Scenario } from '../scenario.ts'
import { isProfile } from '../write-out.ts'
import { withEnoughTime } from './duration.ts'
import { withoutAbsentees } from './placement.ts'
import { blankTimeoutMs, withPreset } from './presets.ts'

/** The load of a new experiment. It begins when the first election is over, also across sites. */
const commonLoad: Load = { clients: 4, fromMs: 2_000, thinkMs: 50 }

/**
 * A lab's new experiment: one data centre with fast disks, a light load, no fault, and its first preset. That may be
 * a known system, such as etcd. Its first run then causes a warning, unless `withSettings` has chosen it with `like`.
 */
export function blankScenario<Config, Op, Value>(
  lab: Lab<Config, Op, Value>,
): Scenario<Config, Op> {
  const [preset] = lab.form?.presets ?? []
  if (preset !== undefined) noteDefaultPreset(preset)
  return newExperiment(lab)
}

/** `blankScenario` without its warning, for the page and the commands, which show the preset themselves. */
export function newExperiment<Config, Op, Value>(
  lab: Lab<Config, Op, Value>,
): Scenario<Config, Op> {
  const blank: Scenario<Config, Op> = {
    v: 1,
    lab: lab.name,
    seed: 1,
    nodes: lab.scenario.nodes,
    ...(lab.scenario.config && { config: lab.scenario.config }),
    net: {
      delayMinMs: 1,
      delaySpreadMs: 0.2,
      tailShare: 0,
      loss: 0,
      duplicate: 0,
      fifo: true,
      hangUps: true,
    },
    disk: { syncMinMs: 1, syncSpreadMs: 0.2 },
    clocks: { skewMs: 0, drift: 0 },
    work: { script: [], timeoutMs: blankTimeoutMs(lab) },
    load: commonLoad,
    pooled: false,
    faults: [],
    healMs: 10_000,
    quietMs: 2_000,
    ...lab.form?.blank,
  }
  const [preset] = lab.form?.presets ?? []
  return preset === undefined ? blank : withPreset(lab, blank, preset)
}

/**
 * The same experiment in another lab: its seed, nodes, sites, network, disks, load and faults, and the settings
 * that both labs offer first. Scripted operations and flaws belong to one lab, so they stay behind, and the
 * common load takes the place of a script. A known system meets the other lab's known system, each with its own
 * defaults, and the library meets the library.
 */
export function inLab(from: Lab, scenario: Scenario, to: Lab): Scenario {
  const isOwn = presetOf(from, scenario)?.checked === undefined
  const own = isOwn ? presetOf(to, {}) : undefined
  const blank = own === undefined ? newExperiment(to) : withPreset(to, newExperiment(to), own)
  const { seed, nodes, sites, links, faults, healMs, quietMs, finalReadsMs } = scenario
  const { defaultSite, leaderSite } = scenario
  const { mix = {}, ...load } = scenario.load ?? loadFor(scenario)
  const offered = (lab: Lab): string[] =>
    lab.form?.settings?.flatMap(({ name, isRare, isServers }) =>
      isRare !== true && (isOwn || isServers === true) ? [name] : [],
    ) ?? []
  const config = { ...from.config, ...scenario.config }
  const shared = Object.entries(config).filter(
    ([name]) => offered(from).includes(name) && offered(to).includes(name),
  )
  const moved = withoutAbsentees(to, {
    ...blank,
    seed,
    nodes,
    config: { ...blank.config, ...Object.fromEntries(shared) },
    net: { ...from.net, ...scenario.net },
    disk: { ...from.disk, ...scenario.disk },
    clocks: { ...from.clocks, ...scenario.clocks },
    ...(sites && { sites }),
    ...(links && { links }),
    ...(defaultSite !== undefined && { defaultSite }),
    ...(leaderSite !== undefined && { leaderSite }),
    work: { script: [], timeoutMs: (isOwn ? scenario : blank).work.timeoutMs },
    load: {
      ...load,
      mix: Object.fromEntries(Object.entries(mix).filter(([name]) => name in mixOf(to))),
    },
    pooled: scenario.pooled ?? load.perSecond !== undefined,
    faults: isProfile(faults) ? { ...faults, settings: false } : faults,
    healMs,
    quietMs,
    ...(finalReadsMs && { finalReadsMs }),
  })
  return withEnoughTime(to, blank, moved)
}

/** The common load for a scenario that has none. It begins earlier if the scenario is short. */
export function loadFor({ healMs }: Pick<Scenario, 'healMs'>): Load {
  return { ...commonLoad, fromMs: Math.min(commonLoad.fromMs, Math.floor(healMs / 5)) }
}

import { unreachable } from '@lockstep/process'
import { refusal } from '@lockstep/process/internal'
import { isProfile, type Lab, type Scenario, withSettings, writeOut } from '@lockstep/sim'
import {
  loadFor,
  Sites,
  siteTarget,
  withFault,
  withNames,
  withPlaced,
} from '@lockstep/sim/internal'
import type { Edit } from './experiment-protocol.ts'

const siteNames = ['east', 'west', 'north', 'south']
/** About the one-way delay between two continents. */
const siteDelayMs = 80
/** An open loop needs spare clients, or a slow answer holds up the arrivals behind it. */
const openLoop = { clients: 16, perSecond: 100 }

/** The scenario after an edit. The caller validates it. Throws a `Refusal` or a `ScenarioError`. */
export function edited(lab: Lab, scenario: Scenario, edit: Edit): Scenario {
  switch (edit.do) {
    case 'set':
      return withSettings(lab, scenario, edit.values)
    case 'fault':
      if (edit.index !== undefined && edit.index >= writeOut(lab, scenario).faults.length)
        throw refusal('no-fault', 'The scenario has no fault {n}.', { n: edit.index + 1 })
      return withFault(lab, scenario, edit)
    case 'flaw': {
      const { flaws = [] } = scenario
      const others = flaws.filter((name) => name !== edit.name)
      return { ...scenario, flaws: others.length < flaws.length ? others : [...flaws, edit.name] }
    }
    case 'load':
      return withLoad(lab, scenario, edit.loop)
    case 'add-site':
      return withNewSite(lab, scenario)
    case 'remove-site':
      return withoutSite(scenario, known(scenario, edit.site))
    case 'rename-site':
      return withSiteRenamed(scenario, known(scenario, edit.site), edit.name.trim())
    case 'place':
      return withPlaced(scenario, [edit.id], known(scenario, edit.site))
    default:
      return unreachable(edit)
  }
}

function withLoad(lab: Lab, scenario: Scenario, loop: 'closed' | 'open' | 'none'): Scenario {
  const { load, ...without } = scenario
  if (loop === 'none') return without
  const usual = { ...loadFor(scenario), ...lab.form?.blank?.load }
  const { fromMs } = load ?? loadFor(scenario)
  const mix = load?.mix ?? usual.mix
  const common = { fromMs, ...(mix && { mix }) }
  return {
    ...without,
    load: loop === 'open' ? { ...openLoop, ...common } : { ...usual, ...common },
  }
}

/** The first split leaves a majority of the nodes where they are. Every later site takes one node. */
function withNewSite(lab: Lab, scenario: Scenario): Scenario {
  const given = Object.keys(scenario.sites ?? {})
  const [first = 'east', ...others] = given
  const names = [first, ...others]
  const numbered = names.map((_, index) => `site${names.length + index + 1}`)
  const name = [...siteNames, ...numbered].find((one) => !names.includes(one)) ?? ''
  const placed = new Sites(scenario)
  const movable = lab
    .processes(writeOut(lab, scenario))
    .flatMap(({ is, id }) => (is === 'node' && (placed.of(id) ?? first) === first ? [id] : []))
  const moved = names.length === 1 ? Math.max(1, Math.floor((movable.length - 1) / 2)) : 1
  const links = names.map((site) => ({ between: [site, name] as const, delayMs: siteDelayMs }))
  const grown = {
    ...scenario,
    sites: { [first]: [], ...scenario.sites, [name]: [] },
    links: [...(scenario.links ?? []), ...links],
  }
  return withPlaced(grown, movable.slice(Math.max(1, movable.length - moved)), name)
}

/** Its participants go to the first site. A single site is as good as none. */
function withoutSite({ sites = {}, links = [], ...rest }: Scenario, site: string): Scenario {
  const kept = Object.entries(sites).filter(([name]) => name !== site)
  if (kept.length < 2) return rest
  const others = links.filter(({ between }) => !between.includes(site))
  return { ...rest, sites: Object.fromEntries(kept), links: others }
}

function withSiteRenamed(scenario: Scenario, site: string, name: string): Scenario {
  const { sites = {}, links = [], faults } = scenario
  if (name !== site && Object.hasOwn(sites, name))
    throw refusal('site-exists', 'There is a site {site} already.', { site: name })
  const renamed = (one: string): string => (one === site ? name : one)
  const retargeted = (one: string): string => (one === siteTarget(site) ? siteTarget(name) : one)
  return {
    ...scenario,
    sites: Object.fromEntries(Object.entries(sites).map(([one, ids]) => [renamed(one), ids])),
    links: links.map(({ between: [a, b], ...link }) => ({
      between: [renamed(a), renamed(b)],
      ...link,
    })),
    faults: isProfile(faults) ? faults : faults.map((fault) => withNames(fault, retargeted)),
  }
}

function known({ sites = {} }: Scenario, site: string): string {
  if (!Object.hasOwn(sites, site)) throw refusal('no-site', 'There is no site {site}.', { site })
  return site
}

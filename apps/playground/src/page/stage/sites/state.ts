/** The state of sites, as it follows from that of their participants and links. */
import type { NodeId } from '@lockstep/process'
import { Sites, siteTarget } from '@lockstep/sim/internal'
import { clientsAt } from '../../run/participants.ts'
import type { Run } from '../../run/run.ts'
import type { Participants } from '../layout.ts'

/** A site and those who are there. Its `nodes` are all its servers. */
export interface Site extends Participants {
  readonly name: string
}

/** The sites of a run after a row; none if its scenario has none. */
export function sitesAt(run: Run, row: number): readonly Site[] {
  const { scenario } = run.header
  const placed = new Sites(scenario)
  const [nodes, clients] = [run.nodesAt(row), clientsAt(run, row)]
  return Object.keys(scenario.sites ?? {}).map((name) => {
    const isHere = (id: NodeId): boolean => placed.of(id) === name
    return { name, nodes: nodes.filter(isHere), clients: clients.filter(isHere) }
  })
}

/** The links between two sites, in both directions. Clients do not talk to each other. */
export function linksBetween(a: Site, b: Site): readonly (readonly [NodeId, NodeId])[] {
  const pairs = [
    ...a.nodes.flatMap((one) => [...b.nodes, ...b.clients].map((other) => [one, other] as const)),
    ...a.clients.flatMap((one) => b.nodes.map((other) => [one, other] as const)),
  ]
  return [...pairs, ...pairs.map(([one, other]) => [other, one] as const)]
}

/** How many of some links are cut, or held. */
export function extentOf(
  run: Run,
  row: number,
  links: readonly (readonly [NodeId, NodeId])[],
  fault: 'cut' | 'held',
): 'none' | 'some' | 'all' {
  const hit = links.filter(([from, to]) => run.states.link(from, to, row)[fault]).length
  return hit === 0 ? 'none' : hit < links.length ? 'some' : 'all'
}

/** All links that leave or reach a site. */
export function outerLinks(site: Site, sites: readonly Site[]): ReturnType<typeof linksBetween> {
  return sites.flatMap((other) => (other.name === site.name ? [] : linksBetween(site, other)))
}

/** Whether all servers of a site have crashed. At the very start they have not run yet, which is no outage. */
export function isDown(run: Run, row: number, { nodes }: Site): boolean {
  return nodes.length > 0 && nodes.every((id) => run.states.statuses.after(id, row) === 'down')
}

/**
 * Whether no link leaves a site. Of two sites, that is true of both or of neither. Then only one counts as cut off:
 * the one that was isolated last, or else the smaller one.
 */
export function isCutOff(run: Run, row: number, site: Site, sites: readonly Site[]): boolean {
  if (extentOf(run, row, outerLinks(site, sites), 'cut') !== 'all') return false
  const peopled = sites.filter(({ nodes, clients }) => nodes.length + clients.length > 0)
  if (peopled.length > 2) return true
  const [first] = peopled.toSorted(
    (a, b) => isolatedAt(run, row, b) - isolatedAt(run, row, a) || a.nodes.length - b.nodes.length,
  )
  return first?.name === site.name
}

/** When the scenario last isolated a site up to a row, in milliseconds; -1 if never. */
function isolatedAt(run: Run, row: number, { name }: Site): number {
  const { faults } = run.header.scenario
  const times = ('length' in faults ? faults : [])
    .filter((fault) => fault.do === 'isolate' && fault.node === siteTarget(name))
    .map(({ at }) => at)
  return Math.max(-1, ...times.filter((at) => Math.round(at * 1000) <= run.timeOf(row)))
}

import type { Fault } from '@lockstep/process'
import { siteTarget } from '@lockstep/sim/internal'
import type { Action } from '../../app/actions.ts'
import type { Run } from '../../run/run.ts'
import { texts } from '../../texts.ts'
import { extentOf, linksBetween, outerLinks, type Site } from './state.ts'
import { siteTexts } from './texts.ts'

/** The actions on a site that would change something. */
export function siteActions(
  run: Run,
  row: number,
  site: Site,
  sites: readonly Site[],
): readonly Action[] {
  const labels = siteTexts
  const { name } = site
  const node = siteTarget(name)
  const down = site.nodes.filter((id) => run.statusAt(id, row) === 'down')
  const outer = outerLinks(site, sites)
  const mends = sites
    .filter((other) => other.name !== name)
    .filter((other) => extentOf(run, row, linksBetween(site, other), 'cut') !== 'none')
    .map((other) => onLinks('mend', site, other))
  const actions: Action[] = []
  if (down.length < site.nodes.length) {
    actions.push({ title: labels.crash(name), faults: [{ do: 'crash', node, silent: false }] })
    if (run.header.world === 'simulated')
      actions.push({ title: labels.powerOff(name), faults: [{ do: 'crash', node, silent: true }] })
  }
  if (down.length > 0)
    actions.push({ title: labels.restart(name), faults: [{ do: 'restart', node }] })
  if (outer.length > 0 && extentOf(run, row, outer, 'cut') !== 'all')
    actions.push({ title: labels.isolate(name), faults: [{ do: 'isolate', node }] })
  if (mends.length > 0) actions.push({ title: labels.reconnect(name), faults: mends })
  return actions
}

/** The actions on all links between two sites. */
export function siteLinkActions(run: Run, row: number, a: Site, b: Site): readonly Action[] {
  const links = linksBetween(a, b)
  if (links.length === 0) return []
  const [cut, held] = [extentOf(run, row, links, 'cut'), extentOf(run, row, links, 'held')]
  const offers = [
    ['cut', cut !== 'all', texts.do.cutBoth],
    ['mend', cut !== 'none', texts.do.mendBoth],
    ['hold', held !== 'all', siteTexts.hold],
    ['release', held !== 'none', siteTexts.release],
  ] as const
  return offers
    .filter(([, isOffered]) => isOffered)
    .map(([what, , title]) => ({ title: title(a.name, b.name), faults: [onLinks(what, a, b)] }))
}

function onLinks(what: 'cut' | 'mend' | 'hold' | 'release', a: Site, b: Site): Fault {
  return { do: what, from: siteTarget(a.name), to: siteTarget(b.name), both: true }
}

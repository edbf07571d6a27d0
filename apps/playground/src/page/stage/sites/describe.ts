import type { SiteLink } from '@lockstep/sim'
import { connects } from '@lockstep/sim/internal'
import type { Run } from '../../run/run.ts'
import { extentOf, isCutOff, isDown, linksBetween, type Site } from './state.ts'
import { siteTexts } from './texts.ts'

/** Says that a site is down or cut off; empty if it is neither. */
export function outageOf(run: Run, row: number, site: Site, sites: readonly Site[]): string {
  return siteTexts.outage(isDown(run, row, site), isCutOff(run, row, site, sites))
}

/** Says that all links between two sites are cut or held; empty if they are not. */
export function faultBetween(run: Run, row: number, a: Site, b: Site): string {
  const links = linksBetween(a, b)
  const fault = (['cut', 'held'] as const).find((one) => extentOf(run, row, links, one) === 'all')
  return fault === undefined ? '' : siteTexts[fault]
}

/** The scenario's link between two sites, or within one. */
function linkBetween(run: Run, a: Site, b: Site): SiteLink | undefined {
  return run.header.scenario.links?.find((link) => connects(link, a.name, b.name))
}

/** The delay and the loss of a link, in a few words each. */
function figuresOf(link: SiteLink | undefined): { delay: string; loss: string } {
  const labels = siteTexts
  return {
    delay: link === undefined ? labels.noDelay : labels.delay(link.delayMs),
    loss: link?.loss === undefined || link.loss === 0 ? '' : labels.loss(link.loss),
  }
}

/** A site's state, its size, and its links to all others. */
export function describeSite(run: Run, row: number, site: Site, sites: readonly Site[]): string {
  const labels = siteTexts
  const links = sites.flatMap((other) => {
    const link = linkBetween(run, site, other)
    if (link === undefined) return []
    const figures = Object.values(figuresOf(link)).filter(Boolean).join(' · ')
    return other === site ? labels.inside(figures) : labels.to(other.name, figures)
  })
  const size = labels.size(site.nodes.length, site.clients.length)
  return [labels.heading(site.name), outageOf(run, row, site, sites), size, ...links]
    .filter(Boolean)
    .join(', ')
}

export function describeSiteLink(run: Run, row: number, a: Site, b: Site): string {
  const link = linkBetween(run, a, b)
  const { delay, loss } = figuresOf(link)
  const oneWay = link === undefined ? delay : siteTexts.oneWay(delay)
  return [`${a.name} ↔ ${b.name}`, faultBetween(run, row, a, b), oneWay, loss]
    .filter(Boolean)
    .join(', ')
}

/** The few words beside a site's name: its outage, or else its clients and its inner delay. */
export function noteOn(run: Run, row: number, site: Site, sites: readonly Site[]): string {
  const { nodes, clients } = site
  if (nodes.length + clients.length === 0) return siteTexts.empty
  const inside = linkBetween(run, site, site)
  const notes = [
    clients.length > 0 && siteTexts.clients(clients.length),
    inside && siteTexts.inside(figuresOf(inside).delay),
  ]
  return outageOf(run, row, site, sites) || notes.filter(Boolean).join(' · ')
}

/** The few words on the line between two sites: its delay, and its fault or else its loss. */
export function noteBetween(run: Run, row: number, a: Site, b: Site): string {
  const { delay, loss } = figuresOf(linkBetween(run, a, b))
  return [delay, faultBetween(run, row, a, b) || loss].filter(Boolean).join(' · ')
}

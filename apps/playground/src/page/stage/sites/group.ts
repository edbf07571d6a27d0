import '../../styles/sites.css'
import type { NodeId } from '@lockstep/process'
import { clientsAt } from '../../run/participants.ts'
import type { Run } from '../../run/run.ts'
import { healthyLink } from '../../run/states.ts'
import type { CanvasTheme } from '../canvas-theme.ts'
import type { Space } from '../geometry.ts'
import type { Grouping, Region } from '../grouping.ts'
import type { Route } from '../scene.ts'
import { siteActions, siteLinkActions } from './actions.ts'
import {
  describeSite,
  describeSiteLink,
  faultBetween,
  figuresOf,
  linkBetween,
  outageOf,
} from './describe.ts'
import { drawBox, drawCaption, drawLine, drawLineLabel } from './draw.ts'
import { groupPicture } from './group-picture.ts'
import { layOutPacked, layOutSites, type SiteLayout } from './layout.ts'
import { extentOf, linksBetween, type Site, sitesAt } from './state.ts'
import { siteTexts } from './texts.ts'

/** Groups the participants by site, or else as their composed lab does. Without either it packs them into the canvas. */
export function group(run: Run, row: number, space: Space): Grouping {
  const sites = sitesAt(run, row)
  if (sites.length > 0) return new SitePicture(sites, layOutSites(space, sites))
  const { system } = run.header
  if (system !== undefined) return groupPicture(run, row, space, system.groups)
  const all = { nodes: run.nodesAt(row), clients: clientsAt(run, row) }
  const layout = layOutPacked(space, all)
  return {
    layout,
    regions: [],
    draw: (context, _run, _row, theme) => {
      const text = siteTexts.clients(all.clients.length)
      if (layout.caption) drawCaption(context, layout.caption, text, theme, theme.background)
    },
    shown: (_run, _row, routes) => routes,
  }
}

class SitePicture implements Grouping {
  readonly layout: SiteLayout
  readonly regions: readonly Region[]
  readonly #sites: readonly Site[]
  readonly #siteOf: ReadonlyMap<NodeId, Site>
  readonly #boxes
  readonly #lines

  constructor(sites: readonly Site[], layout: SiteLayout) {
    this.layout = layout
    this.#sites = sites
    this.#siteOf = new Map(sites.flatMap((site) => site.nodes.map((id) => [id, site])))
    this.#boxes = layout.boxes.flatMap((box, i) => {
      const site = sites[i]
      if (site === undefined) return []
      const region: Region = {
        id: site.name,
        of: 'site',
        area: box.area,
        label: box.head,
        describe: (run, row) => describeSite(run, row, site, sites),
        actions: (run, row) => siteActions(run, row, site, sites),
      }
      return { box, site, region }
    })
    this.#lines = layout.lines.flatMap((line) => {
      const [a, b] = line.between.map((i) => sites[i])
      if (a === undefined || b === undefined) return []
      const region: Region = {
        id: line.between.join('-'),
        of: 'link',
        area: line.label,
        label: line.label,
        describe: (run, row) => describeSiteLink(run, row, a, b),
        actions: (run, row) => siteLinkActions(run, row, a, b),
      }
      return { line, a, b, region }
    })
    this.regions = [...this.#boxes, ...this.#lines].map(({ region }) => region)
  }

  draw(
    context: CanvasRenderingContext2D,
    run: Run,
    row: number,
    theme: CanvasTheme,
    hovered: Region | undefined,
  ): void {
    const labels = siteTexts
    const lines = this.#lines.map(({ line, a, b, region }) => {
      const { delay, loss } = figuresOf(linkBetween(run, a, b))
      const fault = faultBetween(run, row, a, b)
      const isHovered = hovered === region
      return [line, { delay, note: fault || loss, isBroken: fault !== '', isHovered }] as const
    })
    for (const [line, content] of lines) drawLine(context, line, content, theme)
    for (const [line, content] of lines) drawLineLabel(context, line, content, theme)
    for (const { box, site, region } of this.#boxes) {
      const outage = outageOf(run, row, site, this.#sites)
      const content = {
        name: site.name,
        note: outage || noteOn(run, site),
        clients: labels.clients(site.clients.length),
        isDark: outage !== '',
        isHovered: hovered === region,
      }
      drawBox(context, box, content, theme)
    }
    const { footer } = this.layout
    if (footer !== undefined) drawCaption(context, footer, labels.many, theme, theme.background)
  }

  /** A link to another site is shown only if it has a fault that the line between the sites does not tell. */
  shown(run: Run, row: number, routes: readonly Route[]): readonly Route[] {
    const told = this.#lines.filter(({ a, b }) => faultBetween(run, row, a, b) !== '')
    return routes.filter(({ from, to }) => {
      const [one, other] = [this.#siteOf.get(from), this.#siteOf.get(to)]
      if (one === undefined || other === undefined || one === other) return true
      const link = run.states.link(from, to, row)
      if (link === healthyLink) return false
      if (!link.cut && !link.held) return link.slow > 0 || link.lose > 0
      return this.#lines.length === 0
        ? extentOf(run, row, linksBetween(one, other), 'cut') !== 'all'
        : !told.some(({ a, b }) => [a, b].includes(one) && [a, b].includes(other))
    })
  }
}

function noteOn(run: Run, site: Site): string {
  if (site.nodes.length + site.clients.length === 0) return siteTexts.empty
  const inside = linkBetween(run, site, site)
  return inside === undefined ? '' : siteTexts.inside(figuresOf(inside).delay)
}

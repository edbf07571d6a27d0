/** Sites, and the groups of a composed lab, as boxes. No lesson needs them, so they are downloaded on demand. */
import '../../styles/sites.css'
import { createMemo, createSignal, Index, type JSX, Show } from 'solid-js'
import { act, mayAct } from '../../app/acting.ts'
import type { Action } from '../../app/actions.ts'
import { useApp } from '../../app/context.ts'
import { changeRow } from '../../app/members.ts'
import { Menu, type PositionedMenu } from '../../parts/menu.tsx'
import type { Run } from '../../run/run.ts'
import { speakerOf } from '../../translate-run.ts'
import type { Size } from '../../parts/size.ts'
import { type Rect, styleOf } from '../geometry.ts'
import type { Participants } from '../layout.ts'
import { siteActions, siteLinkActions } from './actions.ts'
import {
  describeSite,
  describeSiteLink,
  faultBetween,
  noteBetween,
  noteOn,
  outageOf,
} from './describe.ts'
import { layOutSites, type SiteLayout, type SiteLine } from './layout.ts'
import { type Site, sitesAt } from './state.ts'
import { siteTexts } from './texts.ts'

/** A box for each site, or else for each group and for the clients. */
export function layOutBoxes(run: Run, row: number, size: Size, drawn: Participants): SiteLayout {
  const sites = sitesAt(run, row).map(({ nodes, clients }) => ({
    nodes,
    clients: clients.filter((id) => drawn.clients.includes(id)),
  }))
  if (sites.length > 0) return layOutSites(size, sites)
  const groups = (run.header.system?.groups ?? []).map(({ members }) => ({
    nodes: members,
    clients: [],
  }))
  const clients = drawn.clients.length > 0 ? [{ ...drawn, nodes: [] }] : []
  return { ...layOutSites(size, [...groups, ...clients]), lines: [], footer: undefined }
}

/** The boxes behind the participants, and the links between sites. */
export function Boxes(props: { run: Run; row: number; layout: SiteLayout }): JSX.Element {
  const sites = createMemo(() => sitesAt(props.run, props.row))
  const titleOf = (i: number): string =>
    speakerOf(props.run).say(props.run.header.system?.groups[i]?.title ?? '')
  return (
    <>
      <Index each={props.layout.lines}>
        {(line) => <Line run={props.run} row={props.row} line={line()} sites={sites()} />}
      </Index>
      <Index each={props.layout.boxes}>
        {(box, i) => (
          <Show
            when={sites()[i]}
            fallback={
              <div class="site-box" style={styleOf(box().area)}>
                <strong>{titleOf(i)}</strong>
              </div>
            }
          >
            {(site) => (
              <>
                <div
                  class="site-box"
                  classList={{ out: outageOf(props.run, props.row, site(), sites()) !== '' }}
                  style={styleOf(box().area)}
                />
                <ActionsButton
                  class="site-head"
                  area={box().head}
                  label={describeSite(props.run, props.row, site(), sites())}
                  actions={(row) => siteActions(props.run, row, site(), sites())}
                >
                  <strong>{site().name}</strong>
                  <span>{noteOn(props.run, props.row, site(), sites())}</span>
                </ActionsButton>
              </>
            )}
          </Show>
        )}
      </Index>
      <Show when={props.layout.footer}>
        {(footer) => (
          <p class="site-link" style={styleOf(footer())}>
            {siteTexts.many}
          </p>
        )}
      </Show>
    </>
  )
}

/** The link between two sites, dashed while it is cut or held. */
function Line(props: {
  run: Run
  row: number
  line: SiteLine
  sites: readonly Site[]
}): JSX.Element {
  const ends = (): readonly [Site, Site] | undefined => {
    const [a, b] = props.line.between.map((i) => props.sites[i])
    return a && b && [a, b]
  }
  return (
    <Show when={ends()}>
      {(both) => (
        <>
          <svg class="site-line" aria-hidden="true">
            <polyline
              classList={{ broken: faultBetween(props.run, props.row, ...both()) !== '' }}
              points={props.line.path.map(({ x, y }) => `${x},${y}`).join(' ')}
            />
          </svg>
          <ActionsButton
            class="site-link"
            area={props.line.label}
            label={describeSiteLink(props.run, props.row, ...both())}
            actions={(row) => siteLinkActions(props.run, row, ...both())}
          >
            <span>{noteBetween(props.run, props.row, ...both())}</span>
          </ActionsButton>
        </>
      )}
    </Show>
  )
}

function ActionsButton(props: {
  class: string
  area: Rect
  label: string
  actions: (row: number) => readonly Action[]
  children: JSX.Element
}): JSX.Element {
  const { model } = useApp()
  const [menu, setMenu] = createSignal<PositionedMenu>()
  const open = (event: MouseEvent & { readonly currentTarget: HTMLElement }): void => {
    const run = model.run()
    const { left: x, bottom: y } = event.currentTarget.getBoundingClientRect()
    const actions = run !== undefined && mayAct(model) ? props.actions(changeRow(model, run)) : []
    const items = actions.map(({ title, faults }) => ({ title, run: () => act(model, ...faults) }))
    if (items.length > 0) setMenu({ x, y, label: '', items, openedBy: event })
  }
  return (
    <>
      <button
        type="button"
        class={props.class}
        style={styleOf(props.area)}
        title={props.label}
        aria-label={props.label}
        aria-haspopup="menu"
        onClick={open}
      >
        {props.children}
      </button>
      <Show when={menu()}>{(at) => <Menu at={at()} close={() => setMenu(undefined)} />}</Show>
    </>
  )
}

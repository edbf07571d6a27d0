import type { NodeId } from '@lockstep/process'
import { act, mayAct } from '../app/acting.ts'
import { type Action, linkActions, otherActions } from '../app/actions.ts'
import type { App } from '../app/context.ts'
import { openInspector } from '../app/focus.ts'
import { changeRow, memberActions } from '../app/members.ts'
import type { MenuItem } from '../parts/menu.tsx'
import type { Run } from '../run/run.ts'
import { linkKey } from '../run/states.ts'
import { texts } from '../texts.ts'
import { participantName } from '../translate-run.ts'
import { stageTexts } from './texts.ts'

/** Among more nodes than this, only the links that carry messages are offered. */
const nodesMax = 9

/** The items behind a participant's 'More…'. Each of its links has a menu of its own, which `open` shows. */
export function moreItems(
  { model, view }: App,
  run: Run,
  id: NodeId,
  open: (items: readonly MenuItem[]) => void,
): readonly MenuItem[] {
  const row = changeRow(model, run)
  const inspect: MenuItem = {
    title: texts.do.inspect(participantName(run, id)),
    run: () => {
      model.select({ kind: run.isClient(id) ? 'client' : 'node', id })
      openInspector(view)
    },
  }
  if (!mayAct(model)) return [inspect]
  const itemsOf = (actions: readonly Action[]): readonly MenuItem[] =>
    actions.map(({ title, faults }) => ({ title, run: () => act(model, ...faults) }))
  const links = peersOf(run, id, row).map((peer) => ({
    title: stageTexts.linkTo(participantName(run, peer)),
    run: () => open(itemsOf(linkActions(run, id, peer, row))),
  }))
  const sections = [[inspect], itemsOf(otherActions(run, id, row)), memberActions(model, id), links]
  return sections.flatMap((items, section) =>
    items.map((item, i) => ({ ...item, hasSeparator: section > 0 && i === 0 })),
  )
}

function peersOf(run: Run, id: NodeId, row: number): readonly NodeId[] {
  const nodes = run.nodesAt(row)
  const isUsed = (peer: NodeId): boolean => run.flights.links.has(linkKey(id, peer))
  return nodes.filter((peer) => peer !== id && (nodes.length <= nodesMax || isUsed(peer)))
}

import { unreachable } from '@lockstep/process'
import {
  clientActions,
  type Action,
  holdActions,
  linkActions,
  nodeActions,
} from '../app/actions.ts'
import { openConsole, openInspector } from '../app/focus.ts'
import { joiningNode, memberActions } from '../app/members.ts'
import type { View } from '../app/view.ts'
import type { Model } from '../app/model.ts'
import type { MenuItem } from '../parts/menu.tsx'
import type { Run } from '../run/run.ts'
import { texts } from '../texts.ts'
import { participantName } from '../translate-run.ts'
import { linkName } from './describe.ts'
import type { Target } from './pick.ts'

interface MenuContent {
  readonly label: string
  readonly items: readonly MenuItem[]
}

/** The actions on the thing under the pointer. */
export function menuFor(model: Model, view: View, target: Target): MenuContent | undefined {
  const run = model.run()
  if (run === undefined) return undefined
  const { row } = model.player.moment
  const operate: MenuItem = { title: texts.do.operate, run: () => openConsole(view) }
  const everywhere: readonly MenuItem[] = [
    { title: texts.do.partition, run: () => view.setDialog('partition'), hasSeparator: true },
    { title: texts.do.heal, run: () => void model.fault({ do: 'heal' }) },
  ]
  switch (target.kind) {
    case 'node': {
      const { id } = target
      const name = participantName(run, id)
      const inspect = {
        title: texts.do.inspect(name),
        run: () => {
          model.select(target)
          openInspector(view)
        },
      }
      const actions = toItems(model, nodeActions(run, id, row))
      const members = memberActions(model, id).map((item, i) => ({
        ...item,
        hasSeparator: i === 0,
      }))
      return { label: name, items: [...actions, ...members, { ...inspect, hasSeparator: true }] }
    }
    case 'link': {
      const { from, to } = target.route
      const actions = toItems(model, linkActions(run, from, to, row))
      return { label: linkName(run, from, to), items: [...actions, ...everywhere] }
    }
    case 'message':
      return messageMenu(model, view, run, target)
    case 'client':
      return {
        label: participantName(run, target.id),
        items: [
          ...toItems(model, clientActions(run, target.id, row)),
          { ...operate, hasSeparator: true },
        ],
      }
    case 'region': {
      const { region } = target
      const actions = toItems(model, region.actions(run, row))
      const others = [{ ...operate, hasSeparator: true }, ...additions(model), ...everywhere]
      return { label: region.describe(run, row).heading, items: [...actions, ...others] }
    }
    case 'stage':
      return { label: '', items: [operate, ...additions(model), ...everywhere] }
    default:
      return unreachable(target)
  }
}

/** The action that adds a node, if one can join. */
function additions(model: Model): readonly MenuItem[] {
  const node = joiningNode(model)
  if (node === undefined) return []
  return [
    {
      title: texts.members.add(node),
      run: () => void model.changeMembers({ do: 'add', node }),
    },
  ]
}

function toItems(model: Model, actions: readonly Action[]): readonly MenuItem[] {
  return actions.map(({ title, faults }) => ({ title, run: () => void model.fault(...faults) }))
}

function messageMenu(
  model: Model,
  view: View,
  run: Run,
  { dot: { flight } }: Extract<Target, { kind: 'message' }>,
): MenuContent {
  const { from, to, name, row, endRow } = flight
  const inspect: MenuItem = {
    title: texts.do.inspectMessage,
    run: () => {
      model.select({ kind: 'message', row })
      openInspector(view)
    },
  }
  const follow: MenuItem = {
    title: texts.do.follow(name),
    run: () => model.player.seekRow(endRow),
  }
  const now = model.player.moment.row
  const nodes = run.nodesAt(now)
  const isBetweenNodes = nodes.includes(from) && nodes.includes(to)
  const actions = toItems(
    model,
    (isBetweenNodes ? linkActions : holdActions)(run, from, to, now),
  ).map((item, i) => ({ ...item, hasSeparator: i === 0 }))
  return {
    label: name,
    items: [inspect, ...(Number.isFinite(endRow) ? [follow] : []), ...actions],
  }
}

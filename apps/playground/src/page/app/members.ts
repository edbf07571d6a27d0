import type { NodeId } from '@lockstep/process'
import { liveLimits } from '../../session/live-protocol.ts'
import type { MemberChange } from '../../session/protocol.ts'
import type { Run } from '../run/run.ts'
import { texts } from '../texts.ts'
import type { Model } from './model.ts'

/** An available membership change, with its button label. */
export interface MemberAction {
  readonly title: string
  readonly run: () => void
}

/** Only the owner of a live run changes its members. */
export function mayChangeMembers(model: Model): boolean {
  return model.live.session()?.isOwner ?? true
}

/** The name of the node that can join now; `undefined` where none can. */
export function joiningNode(model: Model): NodeId | undefined {
  const run = model.run()
  if (run === undefined) return undefined
  const isFull = run.header.world === 'live' && run.nodesAt(run.length).length >= liveLimits.nodes
  return isFull ? undefined : run.next
}

/** The row at which a change takes place. Only a simulation can be changed in its past. */
export function changeRow(model: Model, run: Run): number {
  return run.header.world === 'live' ? run.length : model.player.shown().row
}

/** The actions on a node's membership. */
export function memberActions(model: Model, node: NodeId): readonly MemberAction[] {
  const run = model.run()
  if (run?.next === undefined || !mayChangeMembers(model)) return []
  const row = changeRow(model, run)
  if (!run.nodesAt(row).includes(node)) return []
  const action = (title: string, change: MemberChange): MemberAction => ({
    title,
    run: () => void model.changeMembers(change),
  })
  const isJoining = run.summaries.after(node, row)?.isJoining === true
  return [
    action(texts.members.remove(node), { do: 'remove', node }),
    ...(isJoining ? [action(texts.members.admit(node), { do: 'add', node })] : []),
  ]
}

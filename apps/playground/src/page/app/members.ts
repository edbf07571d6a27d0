import type { NodeId } from '@lockstep/process'
import { liveNodesMax, type MemberChange } from '../../session/protocol.ts'
import { texts } from '../texts.ts'
import type { Model } from './model.ts'

/** An available membership change, with its button label. */
export interface MemberAction {
  readonly title: string
  readonly run: () => void
}

/** Whether this is a live cluster whose lab supports membership changes. */
export function canChangeMembers(model: Model): boolean {
  const run = model.run()
  return run?.header.world === 'live' && run.next !== undefined
}

/** The name of the node that can join now; `undefined` where none can. */
export function joiningNode(model: Model): NodeId | undefined {
  const run = model.run()
  if (run === undefined || !canChangeMembers(model)) return undefined
  return run.nodesAt(run.length).length < liveNodesMax ? run.next : undefined
}

/** The actions on a node's membership. */
export function memberActions(model: Model, node: NodeId): readonly MemberAction[] {
  const run = model.run()
  if (run === undefined || !canChangeMembers(model)) return []
  if (!run.nodesAt(run.length).includes(node)) return []
  const action = (title: string, change: MemberChange): MemberAction => ({
    title,
    run: () => void model.changeMembers(change),
  })
  const isJoining = run.summaries.after(node, run.length)?.isJoining === true
  return [
    action(texts.members.remove(node), { do: 'remove', node }),
    ...(isJoining ? [action(texts.members.admit(node), { do: 'add', node })] : []),
  ]
}

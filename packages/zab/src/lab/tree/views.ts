import { unreachable } from '@lockstep/process'
import type { Label, LogRow } from '@lockstep/sim'
import type { ZabView } from '../../core/view.ts'
import { zxidText } from '../../core/zxid.ts'
import { isRequested, type NodeChange, type TreeChange } from '../../tree/change.ts'
import { nameOf } from '../../tree/path.ts'
import { clipped } from '../shown-state.ts'

/** The rows of a server's history. */
export function logRows(view: unknown): readonly LogRow[] {
  return (view as ZabView).txns.map(({ index, zxid, op }) => ({
    index,
    epoch: zxid.epoch,
    label: zxidText(zxid),
    text: op === null ? 'a disk was lost' : changeText(op as TreeChange),
    short: op === null ? '–' : shortChange(op as TreeChange),
  }))
}

function shortChange(change: TreeChange): Label {
  if (change.type === 'read') return { say: 'log-read' }
  if (change.type === 'refused') return { say: 'refused' }
  if (change.type === 'session') {
    if (change.session === null) return { say: 'log-close' }
    return { say: change.session.connection === change.id ? 'log-open' : 'log-move' }
  }
  const first = change.nodes.find(isRequested)
  if (first === undefined) return '–'
  const name = nameOf(first.path)
  if (!('data' in first)) return first.type
  // A cell is narrow, and the value says more than the rest of the name.
  return first.data === '' ? name : `${name.charAt(0)}=${clipped(first.data)}`
}

function changeText(change: TreeChange): string {
  switch (change.type) {
    case 'write':
    case 'reap':
      return change.nodes.filter(isRequested).map(nodeText).join(', ')
    case 'session':
      if (change.session === null) return `session ${change.id} ends`
      return change.session.connection === change.id
        ? `session ${change.id} begins`
        : `session ${change.id} moves`
    case 'read':
      return `read ${change.query.path}`
    case 'refused':
      return 'refused'
    default:
      return unreachable(change)
  }
}

function nodeText(change: NodeChange): string {
  if ('data' in change) return `${change.path} = ${change.data}`
  const { type, path } = change
  return `${type === 'check' || type === 'delete' ? type : 'set'} ${path}`
}

import { type Message, unreachable } from '@lockstep/process'
import type { Glyph, LogRow } from '@lockstep/sim'
import type { ZabView } from '../../core/view.ts'
import { zxidText } from '../../core/zxid.ts'
import { isAsked, type NodeChange, type TreeChange } from '../../tree/change.ts'
import { glyph as glyphOfZab } from '../stage.ts'

const ofClients: readonly string[] = ['TreeConnect', 'TreeAsk', 'TreeListen', 'TreeReply']

/** Draws a message. */
export function glyph(message: Message): Glyph {
  return ofClients.includes(message.type)
    ? { shape: 'chevron', epoch: undefined }
    : glyphOfZab(message)
}

/** The rows of a server's history. */
export function logRows(view: unknown): readonly LogRow[] {
  return (view as ZabView).txns.map(({ index, zxid, op }) => ({
    index,
    epoch: zxid.epoch,
    label: zxidText(zxid),
    text: op === null ? 'a disk was lost' : changeText(op as TreeChange),
  }))
}

function changeText(change: TreeChange): string {
  switch (change.type) {
    case 'write':
    case 'reap':
      return change.nodes.filter(isAsked).map(nodeText).join(', ')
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

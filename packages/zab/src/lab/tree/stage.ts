import { type Message, unreachable } from '@lockstep/process'
import type { Glyph, LogRow } from '@lockstep/sim'
import type { ZabView } from '../../core/view.ts'
import { zxidText } from '../../core/zxid.ts'
import type { NodeChange, TreeChange } from '../../tree/change.ts'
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
      return change.writes.map(({ path, nodes }) => writeText(path, nodes)).join(', ')
    case 'session':
      if (change.session === null) return `session ${change.id} ends`
      return change.session.connection === change.id
        ? `session ${change.id} begins`
        : `session ${change.id} moves`
    case 'read':
      return `read ${change.query.path}`
    case 'refused':
      return 'refused'
    case 'reap':
      return change.nodes
        .flatMap(({ path, node }) => (node === null ? [`delete ${path}`] : []))
        .join(', ')
    default:
      return unreachable(change)
  }
}

function writeText(path: string, nodes: readonly NodeChange[]): string {
  const own = nodes.find((one) => one.path === path)
  if (own === undefined) return `check ${path}`
  if (own.node === null) return `delete ${path}`
  return own.node.data === undefined ? `set ${path}` : `${path} = ${own.node.data}`
}

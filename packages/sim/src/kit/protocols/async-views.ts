import type { Box } from '../../lab/pictures.ts'
import type { Views } from '../../lab/views.ts'
import type { AsyncNodeView } from './async-node.ts'
import { abbreviate, type Envelope } from './envelope.ts'

const rowsMax = 8

/** The pictures of async nodes: messages with their bodies, and boxes with durable and shown values. */
export const asyncViews: Pick<Views<unknown, unknown>, 'glyph' | 'summary' | 'portrait'> = {
  summary: () => ({ shape: 'circle', role: 'node', epoch: 0, note: '' }),
  glyph: (message) => {
    const { type, body, re } = message as Envelope
    const text = body === null || body === undefined ? '' : abbreviate(body, 26)
    const label = re === undefined ? `${type} ${text}`.trim() : text || 'OK'
    return { shape: 'disc', epoch: undefined, label, isQuiet: type.startsWith('Ping') }
  },
  portrait: (view) => {
    const { durable, shown } = view as AsyncNodeView
    return { boxes: [...boxOf('on-disk', durable, true), ...boxOf('in-memory', shown, false)] }
  },
}

function boxOf(say: string, values: AsyncNodeView['shown'], isDurable: boolean): readonly Box[] {
  const rows = values
    .slice(0, rowsMax)
    .map(([name, value]) => ({ name: abbreviate(name, 20), value: abbreviate(value, 48) }))
  return rows.length === 0 ? [] : [{ title: { say }, rows, isDurable }]
}

/** A node for Maelstrom that turns each request into a chain of messages around the ring of nodes: `relay-node.ts HOPS`. */
import { createInterface } from 'node:readline'

interface Line {
  readonly src: string
  readonly dest: string
  readonly body: {
    readonly type: string
    readonly msg_id?: number
    readonly node_ids?: readonly string[]
    readonly echo?: string
    readonly hops?: number
  }
}

let next = ''
createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, dest: self, body } = JSON.parse(line) as Line
  const { type, msg_id: messageId, node_ids: nodes, echo, hops = Number(process.argv[2]) } = body
  const send = (dest: string, payload: object): boolean =>
    process.stdout.write(`${JSON.stringify({ src: self, dest, body: payload })}\n`)
  if (messageId !== undefined) send(src, { type: `${type}_ok`, in_reply_to: messageId, echo })
  if (nodes !== undefined) next = nodes[(nodes.indexOf(self) + 1) % nodes.length] ?? self
  else if (hops > 0) send(next, { type: 'relay', echo, hops: hops - 1 })
})

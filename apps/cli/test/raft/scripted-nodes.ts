import type { Message, NodeId, Port } from '@lockstep/process'
import { type ClientResult, StoreClient } from '@lockstep/raft'

type Script = (node: NodeId, request: Message, now: number) => ClientResult | undefined

export const nodes = ['n1', 'n2', 'n3']
export const configuration = { voters: nodes, outgoing: [], learners: ['n4'], addresses: [] }
export const leads: ClientResult = { type: 'members', configuration, committed: true }
export const follows = (leader: NodeId | null): ClientResult => ({ type: 'not-leader', leader })

/** Nodes that follow a script, on a clock that only calls and sleeps move. */
export function scripted(script: Script) {
  let now = 0
  const requests: string[] = []
  const port: Port = {
    id: 'c1',
    wall: () => now,
    elapsed: () => now,
    random: () => 0,
    sleep: async (after) => void (now += after),
    call: async (node, request, timeout) => {
      requests.push(request.type)
      const result = script(node, request, now)
      now += result === undefined ? timeout : 1
      return result && { type: 'ClientReply', re: requests.length, result }
    },
  }
  return { port, requests, store: new StoreClient(port, { nodes }).try }
}

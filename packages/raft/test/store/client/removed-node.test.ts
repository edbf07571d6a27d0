import type { Message, Port } from '@lockstep/process'
import { expect, it } from 'vitest'
import { StoreClient } from '../../../src/index.ts'

it.each(['not-leader', 'overloaded'])(
  'a read finds the new members when the only node that it knows keeps answering %s',
  async (refusal) => {
    let now = 0
    let searches = 0
    const resultOf = (node: string, { type }: Message) => {
      if (type === 'Members') {
        // The first search comes just before n1 is removed.
        const voters = [searches++ === 0 ? 'n1' : 'n2']
        const configuration = { voters, outgoing: [], learners: [], addresses: [] }
        return { type: 'members', configuration, committed: true }
      }
      if (node === 'n1') return { type: refusal, ...(refusal === 'not-leader' && { leader: null }) }
      return { type: 'applied', value: { type: 'value', value: 'new' } }
    }
    const port = {
      id: 'c1',
      elapsed: () => now,
      random: () => 0.5,
      sleep: async (ms: number) => void (now += ms),
      call: async (node: string, request: Message) => ({
        type: 'ClientReply',
        re: 1,
        result: resultOf(node, request),
      }),
    } as unknown as Port
    const store = new StoreClient(port, { nodes: ['n1'], timeoutMs: 10_000 })
    expect(await store.get('x', { from: 'any' })).toBe('new')
  },
)

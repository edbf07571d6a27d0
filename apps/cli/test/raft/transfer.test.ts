import type { NodeId } from '@lockstep/process'
import type { ClientResult } from '@lockstep/raft'
import { describe, expect, test } from 'vitest'
import { transfer } from '../../src/raft/transfer.ts'
import { follows, leads, nodes, scripted } from './scripted-nodes.ts'

describe('a leadership transfer', () => {
  /** n1 leads and accepts the request. From 500 ms on, the nodes respond to `Members` as `later` says. */
  async function transferTo(to: NodeId, later: Readonly<Record<NodeId, ClientResult>>) {
    const { port, store, requests } = scripted((node, { type }, now) => {
      if (type === 'TransferLeadership')
        return nodes.includes(to) ? { type: 'transferring', to } : { type: 'unknown-member' }
      if (now >= 500) return later[node]
      return node === 'n1' ? leads : follows('n1')
    })
    const outcome = await transfer(store, port, to, 10_000)
    expect(requests.filter((type) => type === 'TransferLeadership')).toHaveLength(1)
    expect(port.elapsed()).toBeLessThan(15_000)
    return outcome
  }

  test.for([
    ['the target takes over', 'n2', { n1: follows('n2'), n2: leads, n3: follows('n1') }],
    ['the target leads already', 'n1', { n1: leads }],
    ['only the others can be asked', 'n2', { n1: follows('n2'), n3: follows('n2') }],
  ] as const)('succeeds if %s', async ([, to, later]) => {
    expect(await transferTo(to, later)).toEqual({ type: 'ok', text: `${to} leads.` })
  })

  test.for([
    ['the target is silent', { n1: leads, n3: follows('n1') }, 'n1 leads'],
    ['another node wins', { n1: follows('n3'), n2: follows('n3'), n3: leads }, 'n3 leads'],
    ['a follower names a deposed target', { n1: follows('n2'), n3: leads }, 'n3 leads'],
    ['two nodes claim to lead', { n2: leads, n3: leads }, 'no leader is known'],
    ['the election has no winner', { n1: follows(null), n2: follows(null) }, 'no leader is known'],
  ] as const)('fails if %s', async ([, later, state]) => {
    const text = expect.stringContaining(state)
    expect(await transferTo('n2', later)).toEqual({ type: 'failed', text })
  })

  test.for(['n4', 'nobody'])('to %s, which has no vote, is refused', async (to) => {
    const text = `nothing was done: ${to} is not a voter`
    expect(await transferTo(to, {})).toEqual({ type: 'failed', text })
  })
})

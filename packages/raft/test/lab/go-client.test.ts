import type { NodeId, Port } from '@lockstep/process'
import { expect, test } from 'vitest'
import { GoClient } from '../../src/lab/deployment/go-client.ts'

const applied = { type: 'ClientReply', re: 1, result: { type: 'applied', value: null } }

/** Sends a request to n1, whose connection closes after `closesAfterMs` and is refused from then on. n2 is up. */
async function send(type: string, closesAfterMs: number) {
  let now = 0
  const receivers: NodeId[] = []
  const broken: unknown[] = []
  const port: Port = {
    id: 'c1',
    wall: () => now,
    elapsed: () => now,
    random: () => 0.5,
    sleep: async (after) => void (now += after),
    call: async (to, request) => {
      const isProbe = request.type === 'Members'
      if (!isProbe) receivers.push(to)
      now += to === 'n1' && !isProbe ? closesAfterMs : 1
      return to === 'n1' ? undefined : applied
    },
  }
  const onBroken = (op: unknown): void => void broken.push(op)
  const client = new GoClient(port, { groups: [['n1', 'n2']], attemptTimeoutMs: 500, onBroken })
  const request = { type, op: 'the operation' }
  return { reply: await client.call('n1', request, 1_000), receivers, broken }
}

test('a write whose connection broke is given up, and not sent again', async () => {
  expect(await send('ClientRequest', 100)).toEqual({
    reply: undefined,
    receivers: ['n1'],
    broken: ['the operation'],
  })
})

test.for([
  ['a read whose connection broke', 'ClientRead', 100],
  ['a write whose connection was refused', 'ClientRequest', 1],
] as const)('%s goes to the next member', async ([, type, closesAfterMs]) => {
  expect(await send(type, closesAfterMs)).toEqual({
    reply: applied,
    receivers: ['n1', 'n2'],
    broken: [],
  })
})

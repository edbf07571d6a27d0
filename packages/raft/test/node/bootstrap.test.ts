import { expect, test } from 'vitest'
import { Host } from '../../src/core/testing/index.ts'
import { bootstrapOptionsOf, awaitBootstrapDelay } from '../../src/node/bootstrap.ts'

test.each<[string, object, object]>([
  ['a fixed port', {}, { nodes: ['n1'], bootstrap: true, bootstrapDelayMs: 1550 }],
  ['any free port', { listen: '127.0.0.1:0' }, { bootstrapDelayMs: 0 }],
  ['a delay of its own', { bootstrapDelayMs: 5000 }, { bootstrapDelayMs: 5300 }],
  ['no right to bootstrap', { bootstrap: false }, { nodes: ['n1'], bootstrap: false }],
  ['a cluster to join', { join: true, bootstrap: false }, { nodes: [], bootstrap: false }],
])('the bootstrap of a node with %s', (_, options, expected) => {
  const node = { id: 'n1', peers: { n1: '127.0.0.1:7101' }, directory: 'data' }
  expect(bootstrapOptionsOf({ ...node, ...options }, 300)).toMatchObject(expected)
})

test('a node that joins may vote for the bootstrap of another one', () => {
  const node = { id: 'n1', peers: { n1: '127.0.0.1:7101' }, directory: 'data', join: true }
  expect(bootstrapOptionsOf(node, 300)).toEqual({ nodes: [] })
})

test.each<[string, number, object, number]>([
  ['the usual delay', 1550, {}, 0],
  ['a delay that long election timeouts have stretched', 5250, {}, 5250],
  ['a delay that was asked for', 5250, { bootstrapDelayMs: 5000 }, 0],
])('a start waits for %s only if a first call would time out', async (_, delay, given, waited) => {
  let now = 0
  const clock = { elapsed: () => now, sleep: async (ms: number) => void (now += ms) }
  await awaitBootstrapDelay(clock, new Host('n1', ['n1']).node, { bootstrapDelayMs: delay }, given)
  expect(now).toBe(waited)
})

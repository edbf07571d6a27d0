import { expect, test } from 'vitest'
import { foundingOf } from '../../src/node/bootstrap.ts'

test.each<[string, object, object]>([
  ['a fixed port', {}, { nodes: ['n1'], bootstrap: true, bootstrapDelayMs: 1550 }],
  ['any free port', { listen: '127.0.0.1:0' }, { bootstrapDelayMs: 0 }],
  ['a delay of its own', { bootstrapDelayMs: 5000 }, { bootstrapDelayMs: 5300 }],
  ['no right to bootstrap', { bootstrap: false }, { nodes: ['n1'], bootstrap: false }],
  ['a cluster to join', { join: true, bootstrap: false }, { nodes: [], bootstrap: false }],
])('the bootstrap of a node with %s', (_, options, expected) => {
  const node = { id: 'n1', peers: { n1: '127.0.0.1:7101' }, directory: 'data' }
  expect(foundingOf({ ...node, ...options }, 300)).toMatchObject(expected)
})

test('a node that joins may vote for the bootstrap of another one', () => {
  const node = { id: 'n1', peers: { n1: '127.0.0.1:7101' }, directory: 'data', join: true }
  expect(foundingOf(node, 300)).toEqual({ nodes: [] })
})

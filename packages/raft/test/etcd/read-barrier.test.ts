import type { HostedNode } from '@lockstep/host'
import { expect, test } from 'vitest'
import type { Reader } from '../../src/core/requests/reads.ts'
import { ReadBarrier } from '../../src/node/etcd/service/read-barrier.ts'
import type { StoreNode } from '../../src/store/node.ts'

test('reads that arrive together share a confirmation, and a later one never takes that of earlier ones', async () => {
  const readers: Reader[] = []
  const host = { step: (work: () => void) => work() } as HostedNode
  const raft = { leader: 'n1', read: (reader: Reader) => readers.push(reader) > 0 }
  const barrier = new ReadBarrier(host, { raft } as StoreNode, 60_000)
  const served: string[] = []
  const read = (name: string) => barrier.wait().then(() => served.push(name))
  const together = Promise.all([read('a'), read('b')])
  await new Promise(setImmediate)
  const later = read('c')
  readers[0]?.(true)
  await together
  await new Promise(setImmediate)
  expect([readers.length, served]).toEqual([2, ['a', 'b']])
  readers[1]?.(true)
  await later
})

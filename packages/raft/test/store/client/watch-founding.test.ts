import type { NodeId, Port, Reply } from '@lockstep/process'
import { expect, it } from 'vitest'
import {
  type ClientResult,
  everyKey,
  StoreClient,
  type WatchAnswer,
  type WatchResult,
} from '../../../src/index.ts'
import type { Watch } from '../../../src/store/messages.ts'

/** Two nodes: n1 leads a cluster, and n2 has the disk of another one. */
class MixedNodes implements Port {
  readonly id = 'c1'
  readonly asked: NodeId[] = []
  founding = 5
  #now = 0

  wall(): number {
    return 0
  }

  elapsed(): number {
    return this.#now
  }

  /** The last node is asked first. */
  random(): number {
    return 0.9
  }

  sleep(ms: number): Promise<void> {
    this.#now += ms
    return Promise.resolve()
  }

  call(to: NodeId, request: { readonly type: string }): Promise<Reply | undefined> {
    const result = request.type === 'Watch' ? this.#watched(to, request as Watch) : this.#led(to)
    return Promise.resolve({ type: 'ClientReply', re: 1, result } as Reply)
  }

  #led(to: NodeId): ClientResult {
    if (to !== 'n1') return { type: 'not-leader', leader: null }
    const { founding } = this
    const configuration = {
      voters: ['n1', 'n2'],
      outgoing: [],
      learners: [],
      addresses: [],
      founding,
    }
    return { type: 'members', configuration, committed: true }
  }

  #watched(to: NodeId, { founding, fromRevision }: Watch): WatchResult {
    this.asked.push(to)
    if (founding !== undefined && founding !== (to === 'n1' ? this.founding : 7)) {
      return { type: 'other-cluster' }
    }
    const event = { type: 'delete', key: `of ${to}`, modRevision: fromRevision } as const
    return { type: 'watched', events: [event], next: fromRevision + 1 }
  }
}

function watch(port: Port): AsyncGenerator<WatchAnswer, void, undefined> {
  const client = new StoreClient(port, { nodes: ['n1', 'n2'] }).try
  return client.watch(everyKey, { fromRevision: 3 })
}

it('a watcher passes a node that has the disk of another cluster', async () => {
  const port = new MixedNodes()
  const { value } = await watch(port).next()
  expect(value).toMatchObject({ type: 'events', events: [{ key: 'of n1' }] })
  expect(port.asked).toEqual(['n2', 'n1'])
})

it('a watch ends with the reason when the cluster was founded anew', async () => {
  const port = new MixedNodes()
  const watching = watch(port)
  await watching.next()
  port.founding = 6
  const { value } = await watching.next()
  expect(value).toEqual({
    type: 'refused',
    text: 'the nodes belong to another cluster now: read the keys again, and watch from there',
  })
  expect((await watching.next()).done).toBe(true)
})

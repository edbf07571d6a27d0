import type { NodeId, Port, Reply } from '@lockstep/process'
import { describe, expect, it } from 'vitest'
import {
  type ClientResult,
  everyKey,
  StoreClient,
  type WatchAnswer,
  type WatchResult,
} from '../../../src/index.ts'
import { asIndex } from '../../../src/core/term.ts'

const event = { type: 'delete', key: 'a', modRevision: 8 } as const
const answers: readonly WatchResult[] = [
  { type: 'watched', events: [], next: 8 },
  { type: 'watched', events: [event], next: 9 },
  { type: 'watch-compacted', compacted: 12 },
]

/** A cluster at revision 7 that answers a watcher's questions one after the other, and then no more. */
class WatchedPort implements Port {
  readonly id = 'c1'
  readonly from: unknown[] = []

  wall(): number {
    return 0
  }

  elapsed(): number {
    return 0
  }

  random(): number {
    return 0
  }

  sleep(): Promise<void> {
    return Promise.resolve()
  }

  call(_to: NodeId, request: { readonly type: string }): Promise<Reply | undefined> {
    const reply = (result: WatchResult | ClientResult): Promise<Reply> => {
      const message = { type: 'ClientReply', re: 1, result }
      return Promise.resolve(message)
    }
    if (request.type === 'OpenSession') return reply({ type: 'opened', session: asIndex(1) })
    if (request.type === 'Members') {
      const configuration = { voters: ['n1'], outgoing: [], learners: [], addresses: [] }
      return reply({ type: 'members', configuration, committed: true })
    }
    if (request.type === 'ClientRequest') {
      const value = { type: 'range', revision: 7, kvs: [], count: 0, more: false } as const
      return reply({ type: 'applied', value })
    }
    this.from.push((request as { readonly fromRevision?: number }).fromRevision)
    const answer = answers[this.from.length - 1]
    return answer === undefined ? new Promise(() => undefined) : reply(answer)
  }
}

async function all(watch: AsyncIterable<WatchAnswer>): Promise<WatchAnswer[]> {
  const seen: WatchAnswer[] = []
  for await (const answer of watch) seen.push(answer)
  return seen
}

function client(): { port: WatchedPort; client: StoreClient['try'] } {
  const port = new WatchedPort()
  return { port, client: new StoreClient(port, { nodes: ['n1'] }).try }
}

describe('the watch of a client', () => {
  it('begins after the last committed revision, and ends if its history was compacted', async () => {
    const { port, client: watching } = client()
    const seen = await all(watching.watch(everyKey))
    expect(seen).toEqual([
      { type: 'events', revision: 8, events: [event] },
      { type: 'compacted', compacted: 12 },
    ])
    expect(port.from).toEqual([8, 8, 9])
  })

  it('begins where it is told to, and says how far it is', async () => {
    const { port, client: watching } = client()
    const seen = await all(watching.watch(everyKey, { fromRevision: 3, progress: true }))
    expect(seen[0]).toEqual({ type: 'progress', revision: 7 })
    expect(port.from[0]).toBe(3)
  })

  it('ends at once with the reason when its range cannot be sent', async () => {
    const { port, client: watching } = client()
    const [answer, ...more] = await all(watching.watch({ key: 'a\ud83d' }))
    expect(answer).toEqual({
      type: 'refused',
      text: expect.stringContaining('well-formed Unicode') as unknown,
    })
    expect([more, port.from]).toEqual([[], []])
  })

  it('ends when it is told to, also while it waits', async () => {
    const { client: watching } = client()
    const controller = new AbortController()
    const seen: WatchAnswer[] = []
    for await (const answer of watching.watch(everyKey, { signal: controller.signal })) {
      seen.push(answer)
      controller.abort()
    }
    expect(seen).toHaveLength(1)
  })
})

import type { Message, NodeId, Port, Reply } from '@lockstep/process'
import { describe, expect, it } from 'vitest'
import { StoreClient } from '../../../src/index.ts'
import { StoreHost } from '../../store-hosts.ts'

/** A port to a single node that keeps one session. Each message takes a millisecond. */
class PortToOne implements Port {
  readonly id = 'c1'
  readonly host = new StoreHost('n1', ['n1'], { config: { sessionsMax: 1 } })
  /** What happens to the next request instead of its plain delivery. */
  fate: ((request: Message) => Reply | undefined) | undefined

  constructor() {
    this.host.fire('election')
  }

  wall = (): number => this.host.now
  elapsed = (): number => this.host.now
  random = (): number => 0.5
  sleep = async (ms: number): Promise<void> => void (this.host.now += ms)

  async call(_to: NodeId, request: Message): Promise<Reply | undefined> {
    const { fate } = this
    this.fate = undefined
    return fate === undefined ? this.deliver(this.id, request) : fate(request)
  }

  deliver(from: NodeId, request: Message): Reply | undefined {
    this.host.now++
    this.host.receive(from, { ...request, id: 1 } as Message)
    return this.host.sent('ClientReply')[0]
  }

  /** Another client opens a session, which ends the one before. */
  evict(): void {
    this.deliver('c2', { type: 'OpenSession' })
  }
}

async function afterFirstCommand() {
  const port = new PortToOne()
  const store = new StoreClient(port, { nodes: ['n1'] }).try
  await store.increment('count')
  port.host.now += 1000
  return { port, store, count: () => port.host.inspect().store['count'] }
}

describe('a command that is refused because its session has ended', () => {
  it('is not repeated if the network may have delivered a copy of it before', async () => {
    const { port, store, count } = await afterFirstCommand()
    port.fate = (request) => {
      port.deliver('c1', request)
      port.evict()
      return port.deliver('c1', request)
    }
    expect(await store.increment('count')).toMatchObject({
      type: 'unknown',
      code: 'session-expired',
    })
    expect(count()).toBe('2')
    expect(await store.increment('count')).toEqual({ type: 'ok', value: 3 })
  })

  it('is repeated in a new session if the old one was idle since before it was sent', async () => {
    const { port, store } = await afterFirstCommand()
    port.evict()
    expect(await store.increment('count')).toEqual({ type: 'ok', value: 2 })
  })

  it('is repeated for an older leader, which cannot say how long a session was idle', async () => {
    const { port, store } = await afterFirstCommand()
    port.evict()
    port.fate = (request) => {
      port.fate = (open) => port.deliver('c1', { ...open, unknownField: 1 } as Message)
      return port.deliver('c1', request)
    }
    expect(await store.increment('count')).toEqual({ type: 'ok', value: 2 })
    expect(port.host.inspect().refused).toEqual({ malformed: 1 })
  })
})

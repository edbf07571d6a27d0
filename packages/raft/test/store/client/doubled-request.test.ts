import type { Message } from '@lockstep/process'
import { describe, expect, it } from 'vitest'
import { StoreClient } from '../../../src/index.ts'
import { PortToOne } from './port-to-one.ts'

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

import { describe, expect, test } from 'vitest'
import { preconnect } from '../../src/page/session/preconnect.ts'
import type { Connect, Listener } from '../../src/page/session/transport.ts'
import type { FromSession } from '../../src/session/protocol.ts'

const done = (request: number): FromSession => ({ type: 'done', request, text: '' })

/** Fake connections, in the order they were opened. */
function network(): { readonly connect: Connect; readonly ends: readonly Listener[] } {
  const ends: Listener[] = []
  const connect: Connect = (listener) => {
    ends.push(listener)
    return { send: () => {}, close: () => {} }
  }
  return { connect, ends }
}

/** A listener that records its calls. */
function recordingListener(): Listener & { readonly heard: readonly unknown[] } {
  const heard: unknown[] = []
  return {
    heard,
    message: (message) => heard.push('request' in message ? message.request : message.type),
    closed: () => heard.push('closed'),
  }
}

describe('an early connection', () => {
  test('is open before anybody listens, and keeps what comes in its order', async () => {
    const { connect, ends } = network()
    const connectEarly = preconnect(connect)
    ends[0]?.message(done(1))
    const listener = recordingListener()
    connectEarly(listener)
    expect(listener.heard).toEqual([])
    await Promise.resolve()
    ends[0]?.message(done(2))
    ends[0]?.closed()
    expect(listener.heard).toEqual([1, 2, 'closed'])
    expect(ends).toHaveLength(1)
  })

  test('tells its listener that it had closed before', async () => {
    const { connect, ends } = network()
    const connectEarly = preconnect(connect)
    ends[0]?.closed()
    const listener = recordingListener()
    connectEarly(listener)
    await Promise.resolve()
    expect(listener.heard).toEqual(['closed'])
  })

  test('serves once, and later connections are new ones', async () => {
    const { connect, ends } = network()
    const connectEarly = preconnect(connect)
    connectEarly(recordingListener())
    const second = recordingListener()
    connectEarly(second)
    await Promise.resolve()
    ends[0]?.message(done(1))
    ends[1]?.message(done(2))
    expect(second.heard).toEqual([2])
  })
})

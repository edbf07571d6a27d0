import { once } from 'node:events'
import type { AddressInfo } from 'node:net'
import type { DropReason, Message } from '@lockstep/process'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { type WebSocket, WebSocketServer } from 'ws'
import { plain } from '../../src/codec.ts'
import type { NodeEvent } from '../../src/index.ts'
import { limitsOf } from '../../src/links/limits.ts'
import { Link } from '../../src/links/link.ts'
import { Outbox } from '../../src/links/outbox.ts'
import { wireVersion } from '../../src/links/wire.ts'
import { Turn } from '../../src/turn.ts'
import { clientOf, echo, started } from '../cluster.ts'
import { turn } from '../wal/crash-files.ts'

const hello = {
  type: 'hello',
  version: wireVersion,
  role: 'peer',
  cluster: 'test',
  id: 'n1',
  to: 'n2',
} as const

/** A server that hands each connection to the test, and the link that dials it. */
async function dialled(onConnection: (socket: WebSocket) => void, queueBytesMax = 1_000) {
  const server = new WebSocketServer({ port: 0, host: '127.0.0.1' })
  server.on('connection', onConnection)
  await once(server, 'listening')
  const dropped: DropReason[] = []
  let ups = 0
  const link = new Link(
    `ws://127.0.0.1:${(server.address() as AddressInfo).port}/link`,
    { hello, secret: undefined },
    limitsOf({ queueBytesMax }),
    new Turn(),
    {
      onMessages: () => undefined,
      onSent: () => undefined,
      onDropped: (_, __, reason) => dropped.push(reason),
      onUp: () => ups++,
      onDown: () => undefined,
      onRefused: () => undefined,
    },
  )
  onTestFinished(() => {
    link.close()
    server.close()
  })
  return { link, dropped, ups: () => ups }
}

const welcome = plain.encode({ type: 'welcome', id: 'n2', incarnation: 1 })

describe('a link', () => {
  test('stays when the time for its handshake is over', async () => {
    const events: string[] = []
    const { promise: reached, resolve } = Promise.withResolvers<undefined>()
    const onEvent = ({ name }: NodeEvent): void => {
      events.push(name)
      if (name === 'reached a peer') resolve(undefined)
    }
    const handshakeMs = 60_000
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
    onTestFinished(() => void vi.useRealTimers())
    const n2 = await started('n2', echo, { handshakeMs })
    const n1 = await started('n1', echo, { handshakeMs, peers: { n2: n2.url }, onEvent })
    await reached
    vi.advanceTimersByTime(5 * handshakeMs)
    vi.useRealTimers()
    // A link that was closed has told so by the time that a new one has carried a call.
    expect(await clientOf(n1).call('n1', { type: 'echo' }, 30_000)).toBeDefined()
    expect(events.filter((name) => name.endsWith(' a peer'))).toEqual(['reached a peer'])
  })

  test('dials again as soon after its tenth break as after its first', async () => {
    const pauses = vi.spyOn(globalThis, 'setTimeout')
    onTestFinished(() => pauses.mockRestore())
    let breaks = 0
    const { ups } = await dialled((socket) => {
      socket.on('message', () => {
        socket.send(welcome)
        if (breaks++ < 10) socket.close(1011)
      })
    })
    await expect.poll(ups).toBe(11)
    const handshakes = [250, 5_000, 10_000, 30_000]
    const dials = pauses.mock.calls.flatMap(([run, after = 0]) =>
      String(run).includes('#dial') && !handshakes.includes(after) ? [after] : [],
    )
    expect(dials).toHaveLength(10)
    expect(Math.max(...dials)).toBeLessThanOrEqual(20)
  })

  test('forgets what waited for the welcome once it is sent', async () => {
    const onPeerHello = Promise.withResolvers<WebSocket>()
    const { link, dropped, ups } = await dialled((socket) => {
      socket.on('message', () => onPeerHello.resolve(socket))
    })
    const message = Object.assign({ type: 'a' }, { text: 'x'.repeat(900) })
    const socket = await onPeerHello.promise
    for (const number of [1, 2]) {
      link.send(number, message)
      await turn()
    }
    socket.send(welcome)
    await expect.poll(ups).toBe(1)
    link.send(3, message)
    await turn()
    expect(dropped).toEqual([])
  })
})

test('an outbox drops new messages while more than its limit waits, and not at the limit', () => {
  const dropped: (readonly [Message, DropReason])[] = []
  let waiting = 10_000
  const sink = {
    write: () => undefined,
    bufferedBytes: () => waiting,
    codec: plain,
    turn: new Turn(),
    stage: 'links' as const,
  }
  const limits = { messageBytesMax: 100, queueBytesMax: 10_000 }
  const outbox = new Outbox(sink, limits, (message, _, reason) => dropped.push([message, reason]))
  outbox.push(1, { type: 'at the limit' })
  waiting++
  outbox.push(2, { type: 'beyond the limit' })
  expect(dropped).toEqual([[{ type: 'beyond the limit' }, 'refused']])
})

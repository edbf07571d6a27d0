import { once } from 'node:events'
import type { IncomingMessage } from 'node:http'
import type { AddressInfo } from 'node:net'
import { describe, expect, onTestFinished, test } from 'vitest'
import { WebSocket, WebSocketServer } from 'ws'
import { Connection, type ConnectionEnd, socketOptions } from '../../src/links/connection.ts'
import { relayTo } from './relay.ts'

const silenceMs = 400

interface End {
  readonly socket: WebSocket
  /** The first frame, or how the connection ended before it. */
  readonly first: Promise<Buffer | ConnectionEnd>
  send(frame: Uint8Array): void
}

function endOf(socket: WebSocket, request?: IncomingMessage): End & { startHeartbeat(): void } {
  const { promise: first, resolve } = Promise.withResolvers<Buffer | ConnectionEnd>()
  const connection = new Connection(socket, { onFrame: resolve, onEnd: resolve }, request?.socket)
  return {
    socket,
    first,
    send: (frame) => connection.send(frame),
    startHeartbeat: () => connection.startHeartbeat(silenceMs),
  }
}

/** The end of an earlier release: it answers pings, and sends none. */
function passiveEndOf(socket: WebSocket): End {
  const first = new Promise<Buffer | ConnectionEnd>((resolve) => {
    socket.once('message', resolve).once('close', () => resolve('broken'))
  })
  return { socket, first, send: (frame) => socket.send(frame) }
}

async function pair(far: 'pings' | 'only answers', bytesPerTick?: number): Promise<[End, End]> {
  const options = far === 'pings' ? socketOptions : {}
  const server = new WebSocketServer({ port: 0, host: '127.0.0.1', ...options })
  await once(server, 'listening')
  const relay = await relayTo((server.address() as AddressInfo).port, bytesPerTick)
  const near = endOf(new WebSocket(relay.url, socketOptions))
  const accepted = once(server, 'connection') as Promise<[WebSocket, IncomingMessage]>
  const [[socket, request]] = await Promise.all([accepted, once(near.socket, 'open')])
  onTestFinished(() => server.close())
  near.startHeartbeat()
  if (far === 'only answers') return [near, passiveEndOf(socket)]
  const other = endOf(socket, request)
  other.startHeartbeat()
  return [near, other]
}

/** Waits for so many pings, each of which is a beat of the other end. */
async function beats({ socket }: End, count: number): Promise<void> {
  let pings = 0
  socket.on('ping', () => pings++)
  await expect.poll(() => pings).toBeGreaterThan(count)
}

async function carries(from: End, to: End, bytes: number): Promise<void> {
  const frame = Buffer.alloc(bytes, 'every byte counts')
  from.send(frame)
  const got = await to.first
  expect(typeof got === 'string' ? got : got.equals(frame)).toBe(true)
}

describe.each(['pings', 'only answers'] as const)('if the other end %s', (kind) => {
  test('an idle connection stays', async () => {
    const [near, far] = await pair(kind)
    await beats(far, 12)
    await carries(near, far, 1)
  })

  test('a frame that takes longer than the silence arrives, in each direction', async () => {
    const [near, far] = await pair(kind, 64 << 10)
    await carries(near, far, 3 << 20)
    await carries(far, near, 3 << 20)
  })

  test('a stall of the event loop is not silence', async () => {
    const [near, far] = await pair(kind)
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2 * silenceMs)
    await beats(far, 2)
    await carries(near, far, 1)
  })
})

test('a frame arrives even if each of its fragments takes longer than the silence', async () => {
  const [near, far] = await pair('pings', 4 << 10)
  await carries(near, far, 200 << 10)
})

test.each([-1, 0, 1])('a frame of two fragments and %d bytes arrives whole', async (more) => {
  const [near, far] = await pair('only answers')
  await carries(near, far, (512 << 10) + more)
})

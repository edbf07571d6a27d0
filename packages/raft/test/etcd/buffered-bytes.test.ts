import { Socket } from 'node:net'
import { expect, test } from 'vitest'
import { Call, type ServerState, type Transport } from '../../src/node/etcd/server/call.ts'
import { bufferedBytesMax, Connection, Connections } from '../../src/node/etcd/server/connection.ts'
import type { Method } from '../../src/node/etcd/service/methods.ts'
import { FrameSplitter, framed } from '../../src/node/etcd/wire/framing.ts'

function connect(gateway: Connections, bytes = 0) {
  const socket = new Socket()
  const connection = new Connection(socket, gateway, undefined)
  connection.addBufferedBytes(bytes)
  return { connection, close: () => socket.emit('close') }
}

test('once all connections together hold too much, those beyond their share are full, until one closes', () => {
  const gateway = new Connections()
  const modest = connect(gateway, 2_000_000)
  const greedy = [1, 2, 3, 4].map(() => connect(gateway, bufferedBytesMax.connection))
  const areFull = () => [modest, ...greedy].map(({ connection }) => connection.isFull)
  expect(areFull()).toEqual([false, true, true, true, true])
  greedy.pop()?.close()
  expect(areFull()).toEqual([false, false, false, false])
  expect(gateway.bufferedBytes).toBe(2_000_000 + 3 * bufferedBytesMax.connection)
})

test('what arrives for a busy handler is counted, and reaches it later in its order', () => {
  const gateway = new Connections()
  const events: string[] = []
  const handler = {
    isBusy: true,
    receive: (text: string) => void events.push(text),
    finished: () => void events.push('finished'),
  }
  let isPaused = false
  const stream = {
    unsentBytes: 0,
    pause: () => (isPaused = true),
    resume: () => (isPaused = false),
  }
  const transport = {
    stream,
    splitter: new FrameSplitter(100),
    decode: String,
  } as unknown as Transport
  const method = { isStream: true, open: () => handler } as unknown as Method
  const state = { member: { timeoutMs: 1 } } as ServerState
  const call = new Call(state, connect(gateway).connection, method, transport)
  const texts = Array.from({ length: 5000 }, (_, at) => String(at))
  const body = Buffer.concat(texts.map((text) => framed(Buffer.from(text))))
  for (let at = 0; at < body.length; at += 7) call.onData(body.subarray(at, at + 7))
  call.onEnd()
  // The prefix of the first message is gone.
  expect([isPaused, events, gateway.bufferedBytes]).toEqual([true, [], body.length - 5])
  handler.isBusy = false
  call.resume()
  expect([isPaused, events, gateway.bufferedBytes]).toEqual([false, [...texts, 'finished'], 0])
})

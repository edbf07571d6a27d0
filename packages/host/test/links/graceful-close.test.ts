import { once } from 'node:events'
import type { AddressInfo } from 'node:net'
import { expect, onTestFinished, test } from 'vitest'
import { type WebSocket, WebSocketServer } from 'ws'
import { plain } from '../../src/codec.ts'
import { connectControl } from '../../src/index.ts'

// Without a limit the connection would stay open for thirty seconds.
test('a connection to a process that stands still can be closed', { timeout: 20_000 }, async () => {
  const server = new WebSocketServer({ port: 0, host: '127.0.0.1' })
  onTestFinished(() => {
    for (const socket of server.clients) socket.terminate()
    server.close()
  })
  await once(server, 'listening')
  server.on('connection', (socket: WebSocket) => {
    socket.once('message', () => {
      socket.send(plain.encode({ type: 'welcome', id: 'n1', incarnation: 1 }))
      socket.pause()
    })
  })
  const control = await connectControl(
    `ws://127.0.0.1:${(server.address() as AddressInfo).port}/link`,
    'test',
  )
  await control.close()
  await expect(control.look()).rejects.toMatchObject({ code: 'unreachable' })
})

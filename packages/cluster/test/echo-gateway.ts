import { once } from 'node:events'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import { type Gateway, HostError } from '@lockstep/host'

/** Answers everything with the name of its node, from within a step. */
export const echoGateway: Gateway = {
  protocol: 'Echo',
  command: 'echo ENDPOINTS',
  open: async ({ host, listen, show }) => {
    const sockets = new Set<Socket>()
    const server = createServer((socket) => {
      const shown = show?.(`${socket.remoteAddress}:${socket.remotePort}`)
      shown?.holds(() => ({ sessions: ['one'], watches: Object.keys(host.peers()) }))
      sockets.add(socket)
      socket.on('data', (data) => {
        shown?.asked(String(data))('echoed')
        host.step(() => socket.write(host.id))
      })
      socket.on('error', () => {}).on('close', () => shown?.left())
    })
    await once(server.listen(listen), 'listening').catch(() => {
      throw new HostError('port-taken', 'the port is taken')
    })
    const { port } = server.address() as AddressInfo
    const close = async (): Promise<void> => {
      for (const socket of sockets) socket.destroy()
      await once(server.close(), 'close')
    }
    return { endpoint: `${listen.host}:${port}`, port, close }
  },
}

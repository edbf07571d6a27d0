import { performServerHandshake } from 'node:http2'
import type { Duplex } from 'node:stream'
import { headerListOf } from '../../src/node/http2/field.ts'
import { Session, type SessionHandler } from '../../src/node/http2/session.ts'

/**
 * The same application on both servers. Once a request is complete, it sends the request's path and its headers that
 * begin with `x-` back as headers, then its body, and then a trailer.
 */
export type EchoServer = (socket: Duplex) => void

const isEchoed = (name: string): boolean => name.startsWith('x-')
const trailers = headerListOf({ 'x-done': 'yes' }, { isFrequent: true })

export const echo: SessionHandler['onRequest'] = ({ path, fields }, stream) => {
  const chunks: Buffer[] = []
  const echoed = fields.filter(({ name }) => isEchoed(name)).map(({ name, value }) => [name, value])
  stream.listen({
    onData: (chunk) => void chunks.push(chunk),
    onEnd: () => {
      stream.respond(headerListOf({ ':status': '200', path, ...Object.fromEntries(echoed) }))
      for (const chunk of chunks) stream.write(chunk)
      stream.end(trailers)
    },
    onDrain: () => {},
    onClose: () => {},
  })
}

export const ownServer: EchoServer = (socket) =>
  void new Session(socket, { onRequest: echo, onFailure: () => {} })

export const nodeServer: EchoServer = (socket) => {
  const session = performServerHandshake(socket, {
    settings: { initialWindowSize: 2 ** 20 },
    maxSendHeaderBlockLength: 2 ** 20,
  })
  session
    .on('error', () => {})
    .on('stream', (stream, headers) => {
      const chunks: Buffer[] = []
      const echoed = Object.entries(headers).filter(([name]) => isEchoed(name))
      stream.on('error', () => {}).on('data', (chunk: Buffer) => chunks.push(chunk))
      stream.on('wantTrailers', () => stream.sendTrailers({ 'x-done': 'yes' }))
      stream.on('end', () => {
        if (stream.closed) return
        const response = { ':status': 200, path: headers[':path'], ...Object.fromEntries(echoed) }
        stream.respond(response, { waitForTrailers: true, sendDate: false })
        stream.end(Buffer.concat(chunks))
      })
    })
}

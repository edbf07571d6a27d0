import type { FromSession } from '../../session/protocol.ts'
import type { Connect } from './transport.ts'

/**
 * A session of the server that served this page. Each message is one MessagePack frame. Pages
 * without a server never load the codec.
 */
export const connectSocket: Connect = (listener) => {
  const url = new URL('session', document.baseURI)
  url.protocol = url.protocol === 'https:' ? 'wss:' : 'ws:'
  url.hash = ''
  url.search = ''
  const socket = new WebSocket(url)
  socket.binaryType = 'arraybuffer'
  const codec = import('../../session/frame.ts')
  codec.catch(() => socket.close())
  const closed = (): void => listener.closed()
  socket.addEventListener('message', ({ data }) => {
    if (!(data instanceof ArrayBuffer)) return
    void codec.then(({ decodeFrame }) =>
      listener.message(decodeFrame(new Uint8Array(data)) as FromSession),
    )
  })
  socket.addEventListener('close', () => void codec.then(closed, closed), { once: true })
  return {
    send(message) {
      void codec.then(({ encodeFrame }) => {
        if (socket.readyState === WebSocket.OPEN) socket.send(encodeFrame(message))
      })
    },
    close() {
      // A browser logs an error for a socket that is closed while it connects.
      if (socket.readyState !== WebSocket.CONNECTING) socket.close()
      else socket.addEventListener('open', () => socket.close())
    },
  }
}

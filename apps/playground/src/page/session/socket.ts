import type { FromSession, ToSession } from '../../session/protocol.ts'
import { requestBytesMax } from '../../session/request-size.ts'
import type { Listener, Transport } from './transport.ts'

export interface SocketOptions {
  /** Whether the connection needs a session, or serves only live runs. */
  readonly hasSession: boolean
  /**
   * Called in order for each request before it is sent, with whether the server takes one of its size. It returns
   * whether to send it.
   */
  readonly route: (request: ToSession, fits: boolean) => boolean
}

/**
 * A connection to the server that served this page. Each message is one MessagePack frame. Pages
 * without a server never load the codec.
 */
export function openSocket(listener: Listener, { hasSession, route }: SocketOptions): Transport {
  const url = new URL(hasSession ? 'session' : 'session?simulations=no', document.baseURI)
  url.protocol = url.protocol === 'https:' ? 'wss:' : 'ws:'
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
        const frame = encodeFrame(message)
        const isWanted = route(message, frame.length <= requestBytesMax)
        if (isWanted && socket.readyState === WebSocket.OPEN) socket.send(frame)
      })
    },
    close() {
      // A browser logs an error for a socket that is closed while it connects.
      if (socket.readyState !== WebSocket.CONNECTING) socket.close()
      else socket.addEventListener('open', () => socket.close())
    },
  }
}

/** The refusal of a request that is too large for the server, and that only the server could carry out. */
export function tooLarge({ request }: ToSession): FromSession {
  const size = `${requestBytesMax / 1024} KB`
  return {
    type: 'refused',
    request,
    code: 'too-large',
    text: `The scenario is too large for the server, which takes ${size} in one message.`,
    zh: `场景太大：服务器的一条消息最多 ${size}。`,
  }
}

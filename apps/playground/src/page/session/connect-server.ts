import type { Connect, Transport } from './transport.ts'

/** A session of the server. Its code is a download of its own, which a static site never needs. */
export const connectServer: Connect = (listener) => {
  let transport: Transport | undefined
  let isClosed = false
  import('./server-session.ts').then(
    ({ ServerSession }) => {
      if (!isClosed) transport = new ServerSession(listener)
    },
    () => listener.closed(),
  )
  return {
    send: (message) => transport?.send(message),
    close() {
      isClosed = true
      transport?.close()
    },
  }
}

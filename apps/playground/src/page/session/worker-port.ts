import type { FromSession } from '../../session/protocol.ts'
import type { Connect } from './transport.ts'

/** A session in a worker of this page. Simulations need no server. */
export const connectWorker: Connect = (listener) => {
  const worker = new Worker(new URL('./worker.ts', import.meta.url), {
    type: 'module',
  })
  worker.addEventListener('message', ({ data }) => listener.message(data as FromSession))
  worker.addEventListener('error', () => listener.closed(), { once: true })
  return {
    send(message) {
      worker.postMessage(message)
    },
    close() {
      worker.terminate()
    },
  }
}

import type { Worker } from 'node:worker_threads'
import type { WebSocket } from 'ws'
import { TokenBucket } from '@lockstep/patterns/behavioral/token-bucket'
import { shutdownTimeoutMs, failureOf } from '../session/shutdown.ts'
import { encodeFrame } from '../session/frame.ts'
import type { FromSession } from '../session/protocol.ts'

/** A page sends a few requests per second, and some tens while the user drags the scrubber. */
const burst = 200
const requestsPerSecond = 50
/** The connection closes if a page leaves more than this unread. */
const unsentBytesMax = 256 * 1024 * 1024

/** Pipes frames between a page's WebSocket and its worker thread. When either ends, so does the other. */
export function connect(socket: WebSocket, worker: Worker): Promise<void> {
  const bucket = new TokenBucket(burst, requestsPerSecond, performance.now())

  socket.on('message', (data: Buffer, isBinary) => {
    if (!bucket.take(performance.now())) {
      socket.close(1008, `More than ${requestsPerSecond} requests a second.`)
    } else if (!isBinary) {
      socket.send(encodeFrame(textRefused))
    } else {
      const frame = new Uint8Array(data)
      worker.postMessage(frame, [frame.buffer])
    }
  })
  // Oversized messages and malformed frames end up here. `ws` closes the connection itself.
  socket.on('error', () => {})
  worker.on('message', (frame: Uint8Array) => {
    if (socket.bufferedAmount > unsentBytesMax) socket.terminate()
    else socket.send(frame)
  })
  // Errors that the worker cannot catch, such as running out of memory.
  worker.on('error', (error) => {
    console.error('A session failed:', error)
    socket.send(encodeFrame(failureOf(error)))
    socket.close(1011, reasonOf(error))
  })

  return new Promise((resolve) => {
    socket.on('close', () => {
      worker.postMessage('end')
      const killTimer = setTimeout(() => void worker.terminate(), shutdownTimeoutMs)
      worker.once('exit', () => clearTimeout(killTimer))
    })
    worker.once('exit', () => {
      socket.close(1011, 'The session ended.')
      resolve()
    })
  })
}

const textRefused: FromSession = {
  type: 'refused',
  request: 0,
  code: 'malformed',
  text: 'A request is one binary MessagePack frame, and this was text.',
}

/** A WebSocket close reason is limited to 123 bytes. */
function reasonOf(error: unknown): string {
  const code = error instanceof Error && 'code' in error ? error.code : undefined
  if (code === 'ERR_WORKER_OUT_OF_MEMORY') return 'The run took too much memory. Make it shorter.'
  return 'The session failed.'
}

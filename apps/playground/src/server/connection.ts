import type { Worker } from 'node:worker_threads'
import type { WebSocket } from 'ws'
import { TokenBucket } from '@lockstep/patterns/behavioral/token-bucket'
import { decodeFrame, encodeFrame } from '../session/frame.ts'
import { protocolVersion } from '../session/protocol.ts'
import { readRequest } from '../session/requests.ts'
import { failureOf, shutdownTimeoutMs } from '../session/shutdown.ts'
import { LiveConnection } from './live/live-connection.ts'
import type { LiveRuns } from './live/live-runs.ts'
import { isWellFormed } from './well-formed.ts'

/** A page sends a few requests per second, and some tens while the user drags the scrubber. */
const burst = 200
const requestsPerSecond = 50
/** The connection closes if a page leaves more than this unread: of a simulation, or else of responses. */
const unsentBytesMax = { session: 256 * 1024 * 1024, live: 2 * 1024 * 1024 }

export interface ConnectionOptions {
  /** The thread of the connection's session. Without one, it serves only live runs. */
  readonly worker: Worker | undefined
  readonly runs: LiveRuns | undefined
  readonly isForwarded: boolean
}

/** A page's WebSocket. It passes each request on to the page's session or to its live run. */
export class Connection {
  /** Resolves when the socket has closed, and the session's thread is gone. */
  readonly ended: Promise<void>
  readonly #socket: WebSocket
  readonly #worker: Worker | undefined
  readonly #live: LiveConnection

  constructor(socket: WebSocket, { worker, runs, isForwarded }: ConnectionOptions) {
    this.#socket = socket
    this.#worker = worker
    this.#live = new LiveConnection({
      runs,
      outlet: socket,
      send: (frame) => this.#send(frame),
      hasSession: worker !== undefined,
      isForwarded,
    })
    const bucket = new TokenBucket(burst, requestsPerSecond, performance.now())
    socket.on('message', (data: Buffer, isBinary) => {
      if (socket.readyState !== socket.OPEN) return
      if (bucket.take(performance.now())) this.#receive(data, isBinary)
      else socket.close(1008, `More than ${requestsPerSecond} requests a second.`)
    })
    // Oversized messages and malformed frames end up here. `ws` closes the connection itself.
    socket.on('error', () => {})
    socket.on('close', () => this.#live.leave())
    if (worker === undefined) this.#send(encodeFrame({ type: 'ready', version: protocolVersion }))
    this.ended =
      worker === undefined
        ? new Promise((resolve) => socket.once('close', () => resolve()))
        : this.#pipe(worker)
  }

  get hasSession(): boolean {
    return this.#worker !== undefined
  }

  /** Whether it has neither a session nor a live run. */
  get isIdle(): boolean {
    return !this.hasSession && !this.#live.isAttached
  }

  #receive(data: Buffer, isBinary: boolean): void {
    if (!isBinary)
      return this.#refuse('A request is one binary MessagePack frame, and this was text.')
    const value = valueOf(data)
    if (value === undefined) return this.#refuse('A request must be one MessagePack value.')
    if (!this.#live.claims(Reflect.get(Object(value.decoded), 'type'))) {
      const frame = new Uint8Array(data)
      return this.#worker?.postMessage(frame, [frame.buffer])
    }
    const request = readRequest(value.decoded)
    if ('malformed' in request) this.#refuse(request.malformed)
    else void this.#live.handle(request)
  }

  #refuse(text: string): void {
    this.#send(encodeFrame({ type: 'refused', request: 0, code: 'malformed', text }))
  }

  #send(frame: Uint8Array): void {
    const limit = unsentBytesMax[this.hasSession ? 'session' : 'live']
    if (this.#socket.bufferedAmount > limit) this.#socket.terminate()
    else this.#socket.send(frame)
  }

  /** When either the socket or the session ends, so does the other. */
  #pipe(worker: Worker): Promise<void> {
    const socket = this.#socket
    worker.on('message', (frame: Uint8Array) => {
      // The last messages of a simulation must not mix with those of the live run that has replaced it.
      if (!this.#live.isAttached || isResponse(frame)) this.#send(frame)
    })
    worker.on('error', (error) => {
      console.error('A session failed:', error)
      socket.send(encodeFrame(failureOf(error)))
      socket.close(1011, reasonOf(error))
    })
    socket.on('close', () => {
      worker.postMessage('end')
      const killTimer = setTimeout(() => void worker.terminate(), shutdownTimeoutMs)
      worker.once('exit', () => clearTimeout(killTimer))
    })
    return new Promise((resolve) => {
      worker.once('exit', () => {
        socket.close(1011, 'The session ended.')
        resolve()
      })
    })
  }
}

function valueOf(data: Buffer): { readonly decoded: unknown } | undefined {
  try {
    return isWellFormed(data) ? { decoded: decodeFrame(data) } : undefined
  } catch {
    // The value is nested too deeply, or has a key that is no string.
    return undefined
  }
}

/** Whether a frame of the session is its greeting, or answers a request that opens no run. */
function isResponse(frame: Uint8Array): boolean {
  const { type, request } = decodeFrame(frame) as { type: string; request?: number }
  return type === 'welcome' || (request !== undefined && type !== 'opened' && type !== 'traced')
}

/** A WebSocket close reason is limited to 123 bytes. */
function reasonOf(error: unknown): string {
  const code = error instanceof Error && 'code' in error ? error.code : undefined
  if (code === 'ERR_WORKER_OUT_OF_MEMORY') return 'The run took too much memory. Make it shorter.'
  return 'The session failed.'
}

import type { Worker } from 'node:worker_threads'
import type { NodeId } from '@lockstep/process'
import type {
  Frame,
  FromLiveThread,
  LiveThreadData,
  ToLiveThread,
} from '../../live/thread-protocol.ts'
import { failureOf, shutdownTimeoutMs } from '../../session/shutdown.ts'
import { startWorker } from '../../node/start-worker.ts'

/** What the thread reports without being asked. */
export type ThreadEvent = Exclude<FromLiveThread, { readonly type: 'response' }>

/** A request that the thread answers. */
export type ThreadRequest = Extract<ToLiveThread, { readonly type: 'request' }>['request']

/** The server's side of the worker thread in which one live run has its supervisor, clients and checkers. */
export class RunThread {
  /** Resolves when the thread and the processes of its cluster are gone. */
  readonly exited: Promise<void>
  readonly #worker: Worker
  readonly #pending = new Map<number, (frame: Frame | undefined) => void>()
  #requests = 0
  #hasExited = false

  constructor(data: LiveThreadData, onEvent: (event: ThreadEvent) => void) {
    const worker = startWorker(new URL('../../live/thread.ts', import.meta.url), data)
    this.#worker = worker
    worker.on('message', (message: FromLiveThread) => {
      if (message.type !== 'response') return onEvent(message)
      this.#pending.get(message.id)?.(message.frame)
      this.#pending.delete(message.id)
    })
    // Errors that the thread cannot catch, such as running out of memory.
    worker.on('error', (error) => {
      console.error('A live run failed:', error)
      onEvent({ type: 'failed', reason: failureOf(error) })
    })
    this.exited = new Promise((resolve) =>
      worker.once('exit', () => {
        this.#hasExited = true
        for (const respond of this.#pending.values()) respond(undefined)
        resolve()
      }),
    )
  }

  /** Resolves with the response, or with `undefined` if the thread exits first. */
  request(request: ThreadRequest, by: NodeId): Promise<Frame | undefined> {
    if (this.#hasExited) return Promise.resolve(undefined)
    const id = ++this.#requests
    this.post({ type: 'request', id, by, request })
    return new Promise((resolve) => this.#pending.set(id, resolve))
  }

  post(message: ToLiveThread): void {
    this.#worker.postMessage(message)
  }

  async end(): Promise<void> {
    this.post({ type: 'end' })
    const killTimer = setTimeout(() => void this.#worker.terminate(), shutdownTimeoutMs)
    await this.exited
    clearTimeout(killTimer)
  }
}

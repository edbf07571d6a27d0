import { setTimeout as sleep } from 'node:timers/promises'
import type { HostedNode } from '@lockstep/host'
import type { Milliseconds } from '@lockstep/process'
import type { StoreNode } from '../../../store/node.ts'
import { etcdError } from '../wire/status.ts'

const retryMs: Milliseconds = 20

/**
 * Makes reads of this node's own store linearizable (thesis §6.4). Reads that arrive together share one
 * confirmation by the leader, which is requested after all of them have arrived. They wait for no others, because
 * Raft itself joins the requests that come while one is in flight.
 */
export class ReadBarrier {
  readonly #host: HostedNode
  readonly #node: StoreNode
  readonly #timeoutMs: Milliseconds
  /** The confirmation that has not been requested yet. */
  #next: Promise<void> | undefined
  #isClosed = false
  #hasConfirmed = false

  constructor(host: HostedNode, node: StoreNode, timeoutMs: Milliseconds) {
    this.#host = host
    this.#node = node
    this.#timeoutMs = timeoutMs
  }

  /** Whether any wait has succeeded, so that this node has once had all that was committed. */
  get hasConfirmed(): boolean {
    return this.#hasConfirmed
  }

  /** Resolves once this node has applied all that is committed now. Rejects with etcd's error. */
  wait(): Promise<void> {
    this.#next ??= this.#confirm()
    return this.#next
  }

  close(): void {
    this.#isClosed = true
  }

  async #confirm(): Promise<void> {
    const deadline = performance.now() + this.#timeoutMs
    // The other requests in the socket's chunk join. Without a leader, those of a whole retry interval do.
    await (this.#node.raft.leader === undefined ? sleep(retryMs) : undefined)
    this.#next = undefined
    while (!(await this.#attempt(deadline - performance.now()))) {
      if (this.#isClosed) throw etcdError('closed')
      if (performance.now() + retryMs >= deadline) throw etcdError('timeout')
      await sleep(retryMs)
    }
    this.#hasConfirmed = true
  }

  #attempt(timeoutMs: Milliseconds): Promise<boolean> {
    return new Promise((resolve) => {
      // Node keeps a list of timers for each delay, so the delay is a whole number.
      const timer = setTimeout(resolve, Math.max(0, Math.ceil(timeoutMs)), false).unref()
      const reader = (mayRead: boolean): void => {
        clearTimeout(timer)
        resolve(mayRead)
      }
      this.#host.step(() => {
        if (!this.#node.raft.read(reader)) reader(false)
      })
    })
  }
}

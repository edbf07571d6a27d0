import {
  type Message,
  type Milliseconds,
  type NodeId,
  type Port,
  type Reply,
  type Signal,
  unlessAborted,
} from '@lockstep/process'
import { Backoff, inTurn } from '@lockstep/process/replication'
import type { ClientResult } from '../messages.ts'
import type { KnownNodes } from './known-nodes.ts'
import type { StopConditions } from './stop-conditions.ts'
import type { CallResult } from './outcome.ts'

/** Retry timing and response parsing for a client's requests. */
export interface RetryOptions {
  readonly attemptTimeoutMs: Milliseconds
  readonly backoffMs: Milliseconds
  readonly stopConditions: StopConditions
  /** Extracts a reply's result; `undefined` if it is malformed. */
  resultIn(reply: Reply): ClientResult | undefined
}

const hintsMax = 2

/**
 * Sends a request to the leader, discovering it if necessary.
 *
 * Concurrent requests share what any of them learns about the leader.
 */
export class LeaderSearch {
  readonly #port: Port
  readonly #nodes: KnownNodes
  readonly #retry: RetryOptions
  /** The node to try next. A hint may name a node that joined after the client started. */
  #target: NodeId
  /** The round-robin position. Leader hints do not move it, so stale ones cannot starve the other nodes. */
  #cursor: number

  constructor(port: Port, nodes: KnownNodes, retry: RetryOptions) {
    this.#port = port
    this.#nodes = nodes
    this.#retry = retry
    this.#cursor = Math.floor(port.random('first node') * nodes.all.length)
    this.#target = inTurn(nodes.all, this.#cursor)
  }

  /**
   * Tries the nodes until a response is final, the deadline passes, or a stop condition holds. An overloaded
   * leader is retried with backoff. Pass a function to rebuild the request for each attempt.
   */
  async send(
    source: Message | (() => Message),
    deadline: Milliseconds,
    signal?: Signal,
  ): Promise<CallResult> {
    const { stopConditions } = this.#retry
    let maybeProposed = false
    let hints = 0
    let timeoutMs = this.#retry.attemptTimeoutMs
    let result: ClientResult | undefined
    const backoff = new Backoff(this.#port, this.#retry.backoffMs, deadline)
    for (;;) {
      const startedAt = this.#port.elapsed()
      const remainingMs = deadline - startedAt
      if (!(remainingMs > 0) || stopConditions.to(signal) !== undefined)
        return { result, maybeProposed }
      const target = this.#target
      const request = typeof source === 'function' ? source() : source
      const called = this.#port.call(target, request, Math.min(remainingMs, timeoutMs))
      const reply = await unlessAborted(called, signal)
      // The node is not at fault, so it remains the target of other requests.
      if (reply === undefined && signal?.aborted === true)
        return { result: undefined, maybeProposed: true }
      result = reply === undefined ? undefined : this.#retry.resultIn(reply)
      if (result?.type === 'applied') return { result, maybeProposed }
      if (result?.type === 'not-leader') {
        if (result.leader !== null && result.address !== undefined)
          this.#port.locate?.(result.leader, result.address)
        if (hints < hintsMax && this.#follow(result.leader, target)) {
          hints++
          continue
        }
      } else if (result?.type === 'transferring' && request.type !== 'TransferLeadership') {
        this.#follow(result.to, target)
        await backoff.after(result.type, signal)
        continue
      } else if (result?.type === 'overloaded') {
        await backoff.after(result.type, signal)
        continue
      } else if (result === undefined) {
        maybeProposed ||= !stopConditions.isRefusedBy(target)
        // An immediate connection failure does not mean that the timeout was too short.
        if (this.#port.elapsed() - startedAt >= timeoutMs / 2) timeoutMs *= 2
      } else if (result.type === 'deposed') maybeProposed = true
      else return { result, maybeProposed }
      hints = 0
      if (this.#target === target) {
        this.#target = inTurn(this.#nodes.all, ++this.#cursor)
      }
      await backoff.after(result?.type, signal)
    }
  }

  /** Follows a leader hint. Returns whether the target has changed. */
  #follow(leader: NodeId | null, tried: NodeId): boolean {
    if (this.#target !== tried) return true
    if (leader === null || leader === tried) return false
    this.#target = leader
    // A hint at an unknown node refreshes the members.
    this.#nodes.named(leader)
    return true
  }
}

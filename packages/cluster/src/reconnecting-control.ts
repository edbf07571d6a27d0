import { setTimeout as sleep } from 'node:timers/promises'
import {
  type Control,
  type EventListener,
  HostError,
  type NodeFault,
  type NodeState,
} from '@lockstep/host'
import type { Milliseconds, NodeId } from '@lockstep/process'

const redialAfterMs: Milliseconds = 100

/**
 * A control connection that reconnects until it is closed, because a long pause of the node or the supervisor
 * makes a connection time out. The supervisor closes it when the node's process exits.
 */
export class ReconnectingControl implements Control {
  readonly id: NodeId
  readonly incarnation: number
  readonly closed: Promise<void>
  readonly #dial: () => Promise<Control>
  /** The current connection, or the pending attempt. */
  #link: Promise<Control>
  #listener: EventListener | undefined
  #peers: Readonly<Record<NodeId, string>> | undefined
  #isClosed = false

  constructor(first: Control, dial: () => Promise<Control>) {
    this.id = first.id
    this.incarnation = first.incarnation
    this.#dial = dial
    this.#link = Promise.resolve(first)
    this.closed = this.#reconnectLoop()
  }

  onEvents(listener: EventListener): void {
    this.#listener = listener
    void this.#ifConnected((link) => link.onEvents(listener))
  }

  async look(): Promise<NodeState> {
    return (await this.#connected()).look()
  }

  async *backup(): AsyncIterable<unknown> {
    yield* (await this.#connected()).backup()
  }

  async fault(fault: NodeFault): Promise<void> {
    await (await this.#connected()).fault(fault)
  }

  async setPeers(peers: Readonly<Record<NodeId, string>>): Promise<void> {
    this.#peers = peers
    await (await this.#connected()).setPeers(this.#peers)
  }

  async close(): Promise<void> {
    this.#isClosed = true
    await this.#ifConnected((link) => link.close())
    await this.closed
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close()
  }

  /** An attempt may time out just as a pause ends, so a request waits for the next one too. */
  async #connected(): Promise<Control> {
    await this.#ifConnected(() => undefined)
    return this.#link
  }

  /** A failed attempt is not an error here: the next one follows, and requests report theirs. */
  #ifConnected(use: (link: Control) => Promise<void> | void): Promise<void> {
    return this.#link.then(use, () => undefined)
  }

  async #reconnectLoop(): Promise<void> {
    for (;;) {
      await this.#ifConnected((link) => link.closed)
      if (this.#isClosed) return
      this.#link = this.#redial()
    }
  }

  async #redial(): Promise<Control> {
    await sleep(redialAfterMs)
    if (this.#isClosed) throw new HostError('unreachable', `the connection to ${this.id} is closed`)
    const link = await this.#dial()
    try {
      if (this.#listener !== undefined) link.onEvents(this.#listener)
      if (this.#peers !== undefined) await link.setPeers(this.#peers)
      return link
    } catch (error) {
      await link.close()
      throw error
    }
  }
}

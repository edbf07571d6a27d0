import type { Context, Message, NodeId, Process } from '@lockstep/process'
import { type ClientReply, replicatedStore } from '@lockstep/raft'
import { ownCpuUs } from './processes.ts'

/** The figures of one measured load. */
export interface RaftCoreRow {
  readonly name: string
  readonly entries: number
  /**
   * Entries per second of processor time. An entry counts once it is appended, replicated,
   * committed and applied on all nodes.
   */
  readonly entriesPerCpuSecond: number
  /** The messages between the nodes. */
  readonly messagesPerEntry: number
}

interface Envelope {
  readonly from: NodeId
  readonly to: NodeId
  readonly message: Message
}

const value = 'v'.repeat(232)
const ids: readonly NodeId[] = ['n1', 'n2', 'n3']

/** Three nodes in one thread. Messages arrive instantly, and disks sync once all nodes have flushed. */
export class CoreNodes {
  readonly #nodes: ReadonlyMap<NodeId, CoreNode>
  readonly #clients: number
  readonly #sessions: number[] = []
  readonly #seqs: number[] = []
  #queue: Envelope[] = []
  #replies: Message[] = []
  #messages = 0
  #request = 0
  #randomState = 1

  /** Each of the `clients` has one request in flight. */
  constructor(clients: number) {
    this.#clients = clients
    this.#nodes = new Map(
      ids.map((id) => [id, new CoreNode(id, (envelope) => this.#send(envelope))]),
    )
    this.#leader.process.timeout('election')
    this.#settle()
    for (let client = 0; client < clients; client++) {
      this.#leader.process.receive(`c${client}`, this.#withId({ type: 'OpenSession' }))
      this.#settle()
      this.#sessions.push(sessionIn(this.#replies[0]))
      this.#seqs.push(0)
      this.#replies = []
    }
  }

  /** Puts a number of entries under random keys. */
  put(entries: number, keys: number): void {
    for (let left = entries; left > 0; left -= this.#clients) {
      this.#runBatch(Math.min(left, this.#clients), () => `key ${this.#draw(keys)}`)
    }
  }

  /** Puts every key once. */
  putAll(keys: number): void {
    for (let first = 0; first < keys; first += this.#clients) {
      let key = first
      this.#runBatch(Math.min(keys - first, this.#clients), () => `key ${key++}`)
    }
  }

  measure(name: string, entries: number, keys: number): RaftCoreRow {
    this.#messages = 0
    const before = ownCpuUs()
    this.put(entries, keys)
    const cpuUs = ownCpuUs() - before
    const entriesPerCpuSecond = Math.round((entries * 1e6) / cpuUs)
    const messagesPerEntry = Math.round((this.#messages / entries) * 1000) / 1000
    return { name, entries, entriesPerCpuSecond, messagesPerEntry }
  }

  get #leader(): CoreNode {
    return this.#nodes.get('n1') as CoreNode
  }

  #runBatch(requests: number, keyOf: () => string): void {
    for (let client = 0; client < requests; client++) {
      const seq = (this.#seqs[client] = (this.#seqs[client] ?? 0) + 1)
      const session = { client: this.#sessions[client], seq, received: seq - 1 }
      const op = { type: 'put', key: keyOf(), value }
      this.#leader.process.receive(
        `c${client}`,
        this.#withId({ type: 'ClientRequest', session, op }),
      )
    }
    this.#settle()
    if (this.#replies.length !== requests) throw new Error('a request got no response')
    this.#replies = []
  }

  #withId<Request extends Message>(request: Request): Request & { readonly id: number } {
    return { ...request, id: ++this.#request }
  }

  /** Runs the nodes until they are quiescent. */
  #settle(): void {
    for (;;) {
      for (const node of this.#nodes.values()) node.flush()
      for (const node of this.#nodes.values()) node.sync()
      if (this.#queue.length === 0) return
      const queue = this.#queue
      this.#queue = []
      for (const { from, to, message } of queue) this.#nodes.get(to)?.process.receive(from, message)
    }
  }

  #send(envelope: Envelope): void {
    if (!this.#nodes.has(envelope.to)) {
      this.#replies.push(envelope.message)
      return
    }
    this.#messages++
    this.#queue.push(envelope)
  }

  /** A linear congruential generator, so that every run has the same keys. */
  #draw(below: number): number {
    this.#randomState = (Math.imul(this.#randomState, 1664525) + 1013904223) >>> 0
    return Math.floor((this.#randomState / 2 ** 32) * below)
  }
}

/** One node with a disk that only counts. */
class CoreNode {
  readonly process: Process
  readonly #send: (envelope: Envelope) => void
  readonly #id: NodeId
  #position = 0
  #synced = 0
  #held: Envelope[] = []

  constructor(id: NodeId, send: (envelope: Envelope) => void) {
    this.#id = id
    this.#send = send
    // No lingering: each batch arrives whole, and timers never fire here.
    this.process = replicatedStore({ nodes: ids, lingerMs: 0 })(this.#context())
    this.process.start({ snapshot: undefined, first: 1, entries: [] })
  }

  flush(): void {
    this.process.flush?.()
  }

  /** Everything written is durable now. */
  sync(): void {
    if (this.#synced === this.#position) return
    this.#synced = this.#position
    const held = this.#held
    this.#held = []
    for (const envelope of held) this.#send(envelope)
    this.process.synced?.(this.#synced)
    this.flush()
  }

  #context(): Context {
    const from = this.#id
    return {
      id: from,
      incarnation: 1,
      wall: () => 0,
      elapsed: () => 0,
      random: () => 0.5,
      send: (to, message) => this.#send({ from, to, message }),
      sendOnceSynced: (to, message) => {
        const envelope = { from, to, message }
        if (this.#synced === this.#position) this.#send(envelope)
        else this.#held.push(envelope)
      },
      setTimer: () => {},
      clearTimer: () => {},
      append: () => ++this.#position,
      saveSnapshot: () => {},
      compact: () => {},
      mark: () => {},
    }
  }
}

function sessionIn(reply: Message | undefined): number {
  const { result } = (reply ?? {}) as Partial<ClientReply>
  if (result?.type !== 'opened') throw new Error('no session was opened')
  return result.session
}

import type { Context, Message, Milliseconds, NodeId } from '@lockstep/process'
import { count, oneOfTypes, optional, passes, positive } from '@lockstep/process/validation'
import type { Revision } from './key-value.ts'
import { hashSteps, type StateHash } from './state-hash.ts'
import type { Store } from './store.ts'

/** Asks one node for its hash at a revision. Each request does one step, so a client repeats it. */
interface Hash {
  readonly type: 'Hash'
  readonly id: number
  readonly revision: Revision
  /** The cluster ID, if the cluster has one. */
  readonly founding?: number
}

type HashResult =
  | ({ readonly type: 'hashed' } & StateHash)
  | { readonly type: 'hashing' | 'behind' | 'compacted' | 'other-cluster' | 'overloaded' }

/** The response to `Hash`. */
interface HashReply {
  readonly type: 'HashReply'
  readonly re: number
  readonly result: HashResult
}

const request = oneOfTypes({
  Hash: { id: count, revision: positive, founding: optional(positive) },
})

/** Whether an incoming message is a well-formed request for a hash. */
export function isHash(message: Message): message is Hash {
  return message.type === 'Hash' && passes(request, message)
}

export const hashTimer = 'hash'
/** Each hash in progress pins a state of the store. So they are few, and end when their client is silent. */
const jobsMax = 4
const silenceMs: Milliseconds = 10_000

interface Job {
  readonly revision: Revision
  readonly steps: Iterator<void, StateHash>
  askedAt: Milliseconds
}

type Runtime = Pick<Context<HashReply>, 'send' | 'elapsed' | 'setTimer'>

/** Hashes this node's own store for `lockstep kv hash`. */
export class HashServer {
  readonly #context: Runtime
  readonly #store: Store
  readonly #jobs = new Map<NodeId, Job>()

  constructor(context: Runtime, store: Store) {
    this.#context = context
    this.#store = store
  }

  receive(from: NodeId, { id, revision, founding }: Hash, clusterId: number | undefined): void {
    const isForeign = clusterId !== undefined && founding !== clusterId
    const result = isForeign ? ({ type: 'other-cluster' } as const) : this.#step(from, revision)
    this.#context.send(from, { type: 'HashReply', re: id, result })
  }

  timedOut(): void {
    const now = this.#context.elapsed()
    for (const [client, { askedAt }] of this.#jobs) {
      if (now - askedAt >= silenceMs) this.#jobs.delete(client)
    }
    if (this.#jobs.size > 0) this.#context.setTimer(hashTimer, silenceMs)
  }

  #step(client: NodeId, revision: Revision): HashResult {
    let job = this.#jobs.get(client)
    if (job?.revision !== revision) {
      this.#jobs.delete(client)
      if (revision > this.#store.revision) return { type: 'behind' }
      if (revision < this.#store.compacted) return { type: 'compacted' }
      if (this.#jobs.size >= jobsMax) return { type: 'overloaded' }
      if (this.#jobs.size === 0) this.#context.setTimer(hashTimer, silenceMs)
      job = { revision, steps: hashSteps(this.#store.save(), revision), askedAt: 0 }
      this.#jobs.set(client, job)
    }
    job.askedAt = this.#context.elapsed()
    const step = job.steps.next()
    if (step.done !== true) return { type: 'hashing' }
    this.#jobs.delete(client)
    return { type: 'hashed', ...step.value }
  }
}

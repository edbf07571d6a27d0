/**
 * Hashes this server's own tree for `lockstep zk hash`.
 *
 * A tree keeps no history, so all servers must hash it at a transaction that is still to come. The client names
 * its session to each server, and then closes it. A server pins its tree when it applies that transaction.
 */
import type { Message, Milliseconds, NodeId, Reply } from '@lockstep/process'
import { count, oneOfTypes, passes, shortText } from '@lockstep/process/validation'
import type { ServerContext } from '../../core/request-processor.ts'
import type { Zxid } from '../../core/zxid.ts'
import { hashSteps, type TreeHash } from '../hash.ts'
import type { TreeMachine } from '../machine.ts'
import { partsOf } from '../snapshot.ts'
import type { SessionId } from '../znode.ts'

/** Asks for the hash at the end of a session. Each request does one step, so a client repeats it. */
interface HashRequest {
  readonly type: 'TreeHash'
  readonly id: number
  readonly session: SessionId
}

type HashResult =
  | ({ readonly type: 'hashed'; readonly zxid: Zxid } & TreeHash)
  | { readonly type: 'waiting' | 'hashing' | 'overloaded' }

interface HashReply extends Reply {
  readonly result: HashResult
}

const request = oneOfTypes({ TreeHash: { id: count, session: shortText(64) } })

const hashTimer = 'hash'
/** Each hash in progress pins a tree. So they are few, and end when their client is silent. */
const jobsMax = 4
const silenceMs: Milliseconds = 10_000

interface Job {
  askedAt: Milliseconds
  pinned?: { readonly zxid: Zxid; readonly steps: Iterator<void, TreeHash> }
  /** Kept for a client that missed the response. */
  result?: HashResult
}

export class HashServer {
  readonly #context: ServerContext['context']
  readonly #jobs = new Map<SessionId, Job>()

  constructor(context: ServerContext['context'], machine: TreeMachine) {
    this.#context = context
    machine.onSessionEnded = (session, zxid) => {
      const job = this.#jobs.get(session)
      if (job !== undefined) job.pinned ??= { zxid, steps: hashSteps(partsOf(machine.tree)) }
    }
  }

  /** Returns false unless the message is a well-formed request for a hash. */
  receive(from: NodeId, message: Message): boolean {
    if (!passes(request, message)) return false
    const { id, session } = message as HashRequest
    const reply: HashReply = { type: 'TreeHashReply', re: id, result: this.#step(session) }
    this.#context.send(from, reply)
    return true
  }

  timeout(timer: string): void {
    if (timer !== hashTimer) return
    const now = this.#context.elapsed()
    for (const [session, { askedAt }] of this.#jobs) {
      if (now - askedAt >= silenceMs) this.#jobs.delete(session)
    }
    if (this.#jobs.size > 0) this.#context.setTimer(hashTimer, silenceMs)
  }

  #step(session: SessionId): HashResult {
    const job = this.#jobs.get(session) ?? this.#add(session)
    if (job === undefined) return { type: 'overloaded' }
    job.askedAt = this.#context.elapsed()
    if (job.result !== undefined) return job.result
    if (job.pinned === undefined) return { type: 'waiting' }
    const step = job.pinned.steps.next()
    if (step.done !== true) return { type: 'hashing' }
    job.result = { type: 'hashed', zxid: job.pinned.zxid, ...step.value }
    return job.result
  }

  #add(session: SessionId): Job | undefined {
    if (this.#jobs.size === 0) this.#context.setTimer(hashTimer, silenceMs)
    if (this.#jobs.size >= jobsMax) {
      const done = [...this.#jobs].find(([, { result }]) => result !== undefined)
      if (done === undefined) return undefined
      this.#jobs.delete(done[0])
    }
    const job = { askedAt: 0 }
    this.#jobs.set(session, job)
    return job
  }
}

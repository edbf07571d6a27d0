/**
 * Sends the writes of all clients to the leader. They travel in sessions, so that a retry after a failover is applied
 * once. A session keeps its answers until they have arrived, and refuses further writes once these are large. So only
 * writes with short answers share a session. Keep-alives have their own, and wait behind no other write.
 */
import type { Port } from '@lockstep/process'
import type { Outcome } from '../../../core/client/outcome.ts'
import { type RaftClientOptions, TryRaftClient } from '../../../core/client/try-client.ts'
import { storeFormat } from '../../../store/format.ts'
import type { ReadOp, StoreOp, StoreValue, TxnStep } from '../../../store/operation.ts'
import { etcdError } from '../wire/status.ts'
import type { Caller } from './channel.ts'
import { FairQueue } from './fair-queue.ts'

type Session = TryRaftClient<StoreOp, StoreValue, ReadOp>

/** The most writes in flight whose answers may be large. Each has a session to itself. */
const exclusiveMax = 64
/** The most writes of one connection that wait in one queue. */
const waitingMax = 10_000

/** The writes of one kind. */
interface Lane {
  readonly queue: FairQueue
  readonly propose: Session['propose']
}

export class Writes {
  readonly #short: Lane
  readonly #keepAlives: Lane
  readonly #large: Lane

  constructor(port: Port, options: RaftClientOptions & { readonly pipelineMax: number }) {
    const open = (): Session => new TryRaftClient(port, options, storeFormat)
    const shared = (): Lane => {
      const session = open()
      const queue = new FairQueue(options.pipelineMax)
      return { queue, propose: (op, limits) => session.propose(op, limits) }
    }
    const idle: Session[] = []
    this.#short = shared()
    this.#keepAlives = shared()
    this.#large = {
      queue: new FairQueue(exclusiveMax),
      propose: (op, limits) => {
        const session = idle.pop() ?? open()
        return session.propose(op, limits).finally(() => idle.push(session))
      },
    }
  }

  /** @throws {StatusError} if the write was not sent. */
  async propose(op: StoreOp, { client, timeoutMs }: Caller): Promise<Outcome<StoreValue>> {
    const { queue, propose } = this.#laneOf(op)
    if (queue.waitingOf(client) >= waitingMax) throw etcdError('overloaded')
    const turn = queue.acquire(client)
    let leftMs = timeoutMs
    if (turn !== undefined) {
      const began = performance.now()
      await turn
      leftMs -= performance.now() - began
    }
    try {
      if (leftMs <= 0) throw etcdError('timeout')
      return await propose(op, { timeoutMs: leftMs })
    } finally {
      queue.release()
    }
  }

  #laneOf(op: StoreOp): Lane {
    if (op.type === 'keep-alive') return this.#keepAlives
    const mayBeLarge =
      op.type === 'txn' ? returnsValues(op) : op.type === 'time-to-live' && op.keys === true
    return mayBeLarge ? this.#large : this.#short
  }
}

function returnsValues(step: TxnStep): boolean {
  if (step.type === 'txn')
    return step.success.some(returnsValues) || step.failure.some(returnsValues)
  return step.type === 'range' || step.prevKv === true
}

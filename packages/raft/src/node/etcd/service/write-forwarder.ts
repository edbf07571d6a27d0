/**
 * Sends the writes of all clients to the leader. They use sessions, so that a retry after a failover is
 * applied once. A session caches its responses until they are acknowledged, and rejects further writes once
 * these are large. So only writes with small responses share a session. Keep-alives have their own, and wait
 * behind no other write. Plain puts that arrive together share one entry. Costly transactions go one at a time, because every node applies all committed
 * entries in one step.
 */
import { type Port, unreachable } from '@lockstep/process'
import type { Outcome } from '../../../core/client/outcome.ts'
import { type RaftClientOptions, TryRaftClient } from '../../../core/client/try-client.ts'
import type { ReadOp, StoreOp, StoreValue, TxnStep } from '../../../store/operation.ts'
import {
  commandFormat,
  type CommandResult,
  putsLogVersion,
  type PutsResult,
  type StoreCommand,
} from '../../../store/puts.ts'
import type { KeyRange } from '../../../store/range.ts'
import { countIn } from '../../../store/read-range.ts'
import type { Store } from '../../../store/store.ts'
import { etcdError } from '../wire/status.ts'
import type { Caller } from './channel.ts'
import { FairQueue } from './fair-queue.ts'
import { PutBatcher } from './put-batcher.ts'

type Session = TryRaftClient<StoreCommand, CommandResult, ReadOp>

/** The limit on in-flight writes whose responses may be large. Each has its own session. */
const exclusiveMax = 64
/** A transaction that may scan more keys is costly. */
const cheapKeysMax = 1000
/** The limit on queued writes per connection and queue. */
const waitingMax = 10_000

/** The writes of one kind. */
interface Lane {
  readonly queue: FairQueue
  readonly propose: Session['propose']
}

export class WriteForwarder {
  readonly #small: Lane
  readonly #keepAlives: Lane
  readonly #large: Lane
  readonly #costly: Lane
  readonly #puts: PutBatcher
  readonly #store: Store
  readonly #logVersion: () => number

  /** `logVersion` returns the version of the entries that this node has applied. */
  constructor(
    port: Port,
    store: Store,
    options: RaftClientOptions & { readonly pipelineMax: number; readonly entryBytesMax: number },
    logVersion: () => number,
  ) {
    const open = (): Session => new TryRaftClient(port, options, commandFormat)
    const shared = (): Lane => {
      const session = open()
      const queue = new FairQueue(options.pipelineMax)
      return { queue, propose: (op, limits) => session.propose(op, limits) }
    }
    const idle: Session[] = []
    this.#small = shared()
    this.#keepAlives = shared()
    this.#large = {
      queue: new FairQueue(exclusiveMax),
      propose: (op, limits) => {
        const session = idle.pop() ?? open()
        return session.propose(op, limits).finally(() => idle.push(session))
      },
    }
    this.#costly = { queue: new FairQueue(1), propose: this.#large.propose }
    this.#puts = new PutBatcher(
      (puts, limits) => this.#small.propose(puts, limits) as Promise<Outcome<PutsResult>>,
      options.entryBytesMax,
    )
    this.#store = store
    this.#logVersion = logVersion
  }

  /** @throws {StatusError} if the write was not sent. */
  async propose(op: StoreOp, { client, timeoutMs }: Caller): Promise<Outcome<StoreValue>> {
    const { queue, propose } = this.#laneOf(op)
    if (queue.queuedCount(client) >= waitingMax) throw etcdError('overloaded')
    const turn = queue.acquire(client)
    let leftMs = timeoutMs
    if (turn !== undefined) {
      const startedAt = performance.now()
      await turn
      leftMs -= performance.now() - startedAt
    }
    try {
      if (leftMs <= 0) throw etcdError('timeout')
      const put = this.#logVersion() >= putsLogVersion ? this.#puts.plainPutIn(op) : undefined
      if (put !== undefined) return await this.#puts.propose(put, leftMs)
      return (await propose(op, { timeoutMs: leftMs })) as Outcome<StoreValue>
    } finally {
      queue.release()
    }
  }

  #laneOf(op: StoreOp): Lane {
    if (op.type === 'keep-alive') return this.#keepAlives
    if (op.type === 'txn' && keysScanned(op, this.#store) > cheapKeysMax) return this.#costly
    const mayBeLarge =
      op.type === 'txn' ? returnsValues(op) : op.type === 'time-to-live' && op.keys === true
    return mayBeLarge ? this.#large : this.#small
  }
}

/** Estimates how many keys and changes a step would scan now, in the costlier of its branches. */
function keysScanned(step: TxnStep, store: Store): number {
  const count = (range: KeyRange): number =>
    range.end === undefined ? 0 : countIn(store.state.keys, range)
  const sum = (steps: readonly TxnStep[]): number =>
    steps.reduce((keys, one) => keys + keysScanned(one, store), 0)
  switch (step.type) {
    case 'txn': {
      const compared = step.compare.reduce((keys, one) => keys + count(one), 0)
      return compared + Math.max(sum(step.success), sum(step.failure))
    }
    case 'range':
      return count(step) + (step.revision ? store.revision - step.revision : 0)
    case 'delete-range':
      return count(step)
    case 'put':
      return 0
    default:
      return unreachable(step)
  }
}

function returnsValues(step: TxnStep): boolean {
  if (step.type === 'txn')
    return step.success.some(returnsValues) || step.failure.some(returnsValues)
  return step.type === 'range' || step.prevKv === true
}

/** The generators' store interfaces, implemented over the lab's network. */
import type { RedisCommands } from '@lockstep/drivers'
import {
  type Message,
  type Milliseconds,
  type Port,
  type Reply,
  withFact,
  worded,
} from '@lockstep/process'
import { IdError } from '../id-error.ts'
import type { FloorEra, RedisFloor } from '../redis/redis-floor.ts'
import type { Segment, SegmentStore } from '../segment/segment-store.ts'
import type { LentWorker, WorkerLeases } from '../worker/worker-leases.ts'
import type { IdLabConfig } from './config.ts'
import type { IndexCost } from './index-pages.ts'
import type { EvalReply, FloorReply, Inserted, LeaseReply, SegmentTaken } from './messages.ts'
import type { ServerChecks } from './store-rules.ts'

/** A request, to which the port adds its id. */
type Request = Message & Readonly<Record<string, unknown>>

const requestTimeoutMs: Milliseconds = 250

export const leaseStoreId = 'lender'
export const databaseId = 'db'
export const redisId = 'redis'

/** Leases worker ids from the lab's lease store. */
export class RemoteLeases implements WorkerLeases {
  readonly #port: Port
  readonly #forMs: Milliseconds
  readonly #keepsMarks: boolean
  readonly #checks: ServerChecks

  constructor(
    port: Port,
    checks: ServerChecks,
    { leaseTtlMs, lentMarks }: Pick<IdLabConfig, 'leaseTtlMs' | 'lentMarks'>,
  ) {
    this.#port = port
    this.#checks = checks
    this.#forMs = leaseTtlMs
    this.#keepsMarks = lentMarks
  }

  async lend(): Promise<LentWorker | undefined> {
    this.#checks.beforeLease()
    const forMs = this.#forMs
    const reply = await this.#call({ type: 'Lend', holder: this.#port.id, ttlMs: forMs })
    if (reply.type !== 'Lent') return undefined
    const { workerId, token, markMs } = reply
    const lease = { workerId, token }
    return {
      workerId,
      forMs,
      renew: () => this.#isKept({ type: 'Renew', ...lease, ttlMs: forMs }),
      release: async () => void (await this.#isKept({ type: 'Release', ...lease })),
      mark: this.#keepsMarks
        ? {
            load: () => Promise.resolve(markMs ?? undefined),
            save: (next) => this.#saveMark({ type: 'SaveMark', ...lease, markMs: next }),
          }
        : { load: () => Promise.resolve(undefined), save: () => Promise.resolve() },
    }
  }

  async #saveMark(request: Request): Promise<void> {
    if (await this.#isKept(request)) return
    throw new IdError('lease-lost', 'the worker id is not ours any more: lease another one')
  }

  async #isKept(request: Request): Promise<boolean> {
    const reply = await this.#call(request)
    return reply.type === 'Kept' && reply.isOurs
  }

  async #call(request: Request): Promise<LeaseReply> {
    return requireReply(
      await this.#port.call(leaseStoreId, request, requestTimeoutMs),
    ) as LeaseReply
  }
}

/** Loads segments from the lab's database. */
export class RemoteStore implements SegmentStore {
  readonly #port: Port
  readonly #checks: ServerChecks
  readonly #step: number
  readonly #loaded: (segment: Segment) => void

  /** `loaded` is called with each segment. */
  constructor(port: Port, checks: ServerChecks, step: number, loaded: (segment: Segment) => void) {
    this.#port = port
    this.#checks = checks
    this.#step = step
    this.#loaded = loaded
  }

  tags(): Promise<ReadonlyMap<string, number>> {
    return Promise.resolve(new Map([['orders', this.#step]]))
  }

  async load(tag: string, size?: number): Promise<Segment> {
    const request = { type: 'TakeSegment', tag, ...(size === undefined ? {} : { size }) }
    const reply = await write(this.#port, this.#checks, request)
    const { first, end, step } = reply as Reply & SegmentTaken
    const segment = { first: BigInt(first), end: BigInt(end), step }
    this.#loaded(segment)
    return segment
  }
}

/** Runs scripts in the lab's Redis. */
export class RemoteRedis implements RedisCommands {
  readonly #port: Port

  constructor(port: Port) {
    this.#port = port
  }

  async eval(
    script: string,
    keys: readonly string[],
    values: readonly string[],
  ): Promise<readonly string[]> {
    const message: Request = { type: 'Eval', script, keys, values }
    const reply = requireReply(await this.#port.call(redisId, message, requestTimeoutMs))
    return (reply as Reply & EvalReply).answer
  }
}

/** Keeps each counter's floor (high-water mark) and era (generation) in the lab's database. */
export class RemoteFloor implements RedisFloor {
  readonly #port: Port
  readonly #checks: ServerChecks

  constructor(port: Port, checks: ServerChecks) {
    this.#checks = checks
    this.#port = port
  }

  async begin(name: string): Promise<FloorEra> {
    const reply = await this.#call({ type: 'BeginEra', name })
    if (reply.type === 'EraBegun') return { era: reply.era, bound: BigInt(reply.bound) }
    throw new IdError('unavailable', `the floor answered ${reply.type}: ask again`)
  }

  async raise(name: string, era: number, bound: bigint): Promise<boolean> {
    const reply = await this.#call({ type: 'RaiseFloor', name, era, bound: String(bound) })
    return reply.type === 'FloorRaised' && reply.isRaised
  }

  async #call(message: Request): Promise<FloorReply> {
    return (await write(this.#port, this.#checks, message)) as FloorReply
  }
}

/** Inserts UUIDs of a version into their index; `undefined` if the database times out. */
export async function insertKeys(
  port: Port,
  version: 4 | 7,
  keys: readonly string[],
): Promise<IndexCost | undefined> {
  const message: Request = { type: 'InsertKeys', version, keys }
  const reply = await port.call(databaseId, message, requestTimeoutMs)
  return reply === undefined ? undefined : (reply as Reply & Inserted).cost
}

async function write(port: Port, checks: ServerChecks, request: Request): Promise<Reply> {
  const message: Request = { ...request, ...checks.beforeWrite() }
  return requireReply(await port.call(databaseId, message, requestTimeoutMs))
}

function requireReply(reply: Reply | undefined): Reply {
  if (reply !== undefined) return reply
  const fact = worded('error.no-response', 'no answer came within {ms} ms: it may be down', {
    ms: requestTimeoutMs,
  })
  throw withFact(new IdError('unavailable', fact.text), fact)
}

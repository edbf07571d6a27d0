import { type InterruptibleClock, type Milliseconds, systemClock } from '@lockstep/process'
import type * as v from 'valibot'
import { Batches } from '../core/batches.ts'
import { labRules, type WithLabRules } from '../core/lab-rules.ts'
import type { Branch, BranchEnd, BranchKey, BranchOptions, Resource } from '../core/resource.ts'
import { readStored } from '../core/stored-value.ts'
import { TxError } from '../core/tx-error.ts'
import { type ServiceRules, soundServiceRules } from './rules.ts'
import { newScan, type Scan } from './scans.ts'
import { type BranchHome, type Call, ServiceBranch } from './service-branch.ts'
import { Key, messageIn } from './token.ts'
import {
  type End,
  endedSchema,
  type Ending,
  itemsMax,
  type Listed,
  listedSchema,
  type Order,
  pageMax,
  partsLengthMax,
  partsSchema,
} from './wire.ts'

/** Carries messages to one service. */
export interface Link<Session> {
  /** Makes what the program works with. */
  sessionOf(call: Call): Session
  /** Delivers the token of an order, and returns that of the answer. Rejects after the order's time. */
  deliver(token: string, order: Order): Promise<string>
}

/** Says which service is meant. */
export interface ServiceResourceOptions extends WithLabRules<ServiceRules> {
  /** The `name` of the service. */
  readonly name: string
  /** One of the service's `secrets`. */
  readonly secret: string
  /** The longest wait for the answer to a commit, a rollback or a scan. Default: 10 s. */
  readonly orderTimeoutMs?: Milliseconds
  readonly clock?: InterruptibleClock
}

/** In MariaDB only one replica can end a part. Each attempt may reach another one. */
const attemptsMax = 8
/** One scan reads so many pages of parts. */
const pagesMax = 500
/** A slow order holds up the next one for this time. */
const gatherMs: Milliseconds = 20

/** A service as a participant of its caller. It stands for everything that its requests have prepared. */
export class ServiceResource<Session> implements Resource<Session> {
  readonly isComposite = true
  /** The `name` of the service. */
  readonly name: string
  readonly #link: Link<Session>
  readonly #home: BranchHome<Session>
  readonly #ms: Milliseconds
  readonly #endings: Batches<Ending, End>

  constructor(link: Link<Session>, options: ServiceResourceOptions) {
    const { name, secret, clock = systemClock, orderTimeoutMs = 10_000 } = options
    this.name = name
    this.#link = link
    this.#ms = orderTimeoutMs
    this.#home = {
      name,
      clock,
      key: new Key(name, secret),
      rules: options[labRules] ?? soundServiceRules,
      sessionOf: (call) => link.sessionOf(call),
      end: (ending) => this.#end(ending),
    }
    this.#endings = new Batches({
      send: (branches) => this.#order({ do: 'end', branches, ms: this.#ms }, endedSchema),
      sizeOf: (ending) => Math.max(JSON.stringify(ending).length, partsLengthMax / itemsMax),
      sizeMax: partsLengthMax,
      waitMs: gatherMs,
      clock,
    })
  }

  begin(options: BranchOptions): Promise<Branch<Session>> {
    return Promise.resolve(new ServiceBranch(options, this.#home))
  }

  /** One name for each transaction of a coordinator that has parts in this service, or behind it. */
  async prepared(prefix: string, unreached?: (error: unknown) => void): Promise<readonly string[]> {
    const { parts, silent } = await this.inDoubt(prefix.split('/')[1] ?? '')
    for (const reason of silent) {
      unreached?.(new TxError('outcome-unknown', `branches may be prepared in ${reason}`))
    }
    const names = parts.map((part) => `${part.slice(0, part.lastIndexOf('/'))}/*`)
    return [...new Set(names)].filter((name) => name.startsWith(prefix))
  }

  /** The prepared parts of a coordinator in this service and behind it, and the resources that did not answer. */
  async inDoubt(coordinator: string): Promise<Listed> {
    const parts: string[] = []
    const silent = new Set<string>()
    for (let pages = 0; pages < pagesMax; pages++) {
      const page = await this.list(
        coordinator,
        parts.at(-1) ?? '',
        newScan(this.#home.clock, this.#ms),
      )
      parts.push(...page.parts)
      for (const one of page.silent) silent.add(one)
      if (page.parts.length < pageMax) break
    }
    return { parts, silent: [...silent] }
  }

  /** Without evidence, this is recovery's rollback of a transaction that has ended. It ends all its parts. */
  async finish({ id, evidence }: BranchKey, decision: 'commit' | 'rollback'): Promise<BranchEnd> {
    const tx = id.slice(0, id.lastIndexOf('/'))
    if (evidence === '' && decision === 'rollback')
      return await this.sweep(tx, newScan(this.#home.clock, this.#ms))
    const parts = readStored('the decision log', partsSchema, JSON.parse(evidence))
    return await this.#end({ tx, decision, parts })
  }

  /** Only the log knows how a service's part ends, because it never commits in one phase. */
  endOf(): Promise<BranchEnd> {
    return Promise.resolve('unknown')
  }

  /** @internal */
  list(coordinator: string, after: string, scan: Scan): Promise<Listed> {
    return this.#order({ do: 'list', coordinator, after, ...scan }, listedSchema)
  }

  /** @internal */
  async sweep(tx: string, scan: Scan): Promise<BranchEnd> {
    const [end] = await this.#order({ do: 'sweep', tx, ...scan }, endedSchema)
    return this.#known(end)
  }

  /** Rejects instead of answering `open`, so that the callers of this service do not multiply the attempts. */
  async #end(ending: Ending): Promise<BranchEnd> {
    for (let attempt = 1; attempt <= attemptsMax; attempt++) {
      const end = this.#known(await this.#endings.add(ending))
      if (end !== 'open') return end
    }
    const text = `a part of ${ending.tx} in '${this.name}' is still tied to another replica`
    throw new TxError('outcome-unknown', text)
  }

  #known(end: End | undefined): BranchEnd {
    if (typeof end === 'string') return end
    throw new TxError('outcome-unknown', `'${this.name}' could not end a part: ${end?.failed}`)
  }

  async #order<Answer>(order: Order, schema: v.GenericSchema<Answer>): Promise<Answer> {
    const { key } = this.#home
    const token = key.sign('order', order)
    const answer = await this.#link.deliver(token, order)
    if (key.hasSigned({ answers: token }, answer)) return messageIn(answer, schema)
    throw new TxError('outcome-unknown', `the answer to an order was not signed by '${this.name}'`)
  }
}

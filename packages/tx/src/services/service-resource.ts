import { type InterruptibleClock, type Milliseconds, systemClock } from '@lockstep/process'
import type * as v from 'valibot'
import { Batcher } from '../core/batcher.ts'
import { labRules, type WithLabRules } from '../core/lab-rules.ts'
import type { Branch, BranchEnd, BranchKey, BranchOptions, Resource } from '../core/resource.ts'
import { readStored } from '../core/stored-value.ts'
import { coordinatorOf, transactionOf } from '../core/transaction-id.ts'
import { asciiJson } from '../core/stored-value.ts'
import { TxError } from '../core/tx-error.ts'
import { type ServiceRules, soundServiceRules } from './rules.ts'
import { newScan, type Scan } from './scans.ts'
import { type BranchContext, type Call, ServiceBranch } from './service-branch.ts'
import { Key, messageIn } from './token.ts'
import type { TraceHeaders } from './trace-context.ts'
import {
  type EndResult,
  endResponseSchema,
  type BranchDecision,
  itemsMax,
  type ListResponse,
  listResponseSchema,
  type PhaseTwoRequest,
  pageMax,
  branchesLengthMax,
  branchesSchema,
} from './wire.ts'

/** Carries messages to one service. */
export interface Link<Session> {
  /** Creates the application's session. */
  sessionOf(call: Call, transaction: string): Session
  /** Sends a phase-two request's token, and returns the response's. Rejects after the request's timeout. */
  deliver(
    token: string,
    request: PhaseTwoRequest,
    traces?: readonly TraceHeaders[],
  ): Promise<string>
  /** The trace of the calling code. `deliver` gets one for each decision of its request. */
  activeTrace?(): TraceHeaders
}

interface TracedDecision {
  readonly branchDecision: BranchDecision
  readonly trace: TraceHeaders
}

/** Identifies a remote service. */
export interface ServiceResourceOptions extends WithLabRules<ServiceRules> {
  /** The `name` of the service. */
  readonly name: string
  /** One of the service's `secrets`. */
  readonly secret: string
  /** The timeout of a commit, rollback or scan request. Default: 10 s. */
  readonly orderTimeoutMs?: Milliseconds
  readonly clock?: InterruptibleClock
}

/** In MariaDB only one replica can end a branch. Each attempt may reach another one. */
const attemptsMax = 8
/** The maximum number of pages that one scan reads. */
const pagesMax = 500
/** The longest time that a slow request delays the next batch. */
const batchWaitMs: Milliseconds = 20

/** A service as a participant of its caller. It represents all branches that its requests have prepared. */
export class ServiceResource<Session> implements Resource<Session> {
  readonly isComposite = true
  /** The `name` of the service. */
  readonly name: string
  readonly #link: Link<Session>
  readonly #context: BranchContext<Session>
  readonly #timeoutMs: Milliseconds
  readonly #decisions: Batcher<TracedDecision, EndResult>

  constructor(link: Link<Session>, options: ServiceResourceOptions) {
    const { name, secret, clock = systemClock, orderTimeoutMs = 10_000 } = options
    this.name = name
    this.#link = link
    this.#timeoutMs = orderTimeoutMs
    this.#context = {
      name,
      clock,
      key: new Key(name, secret),
      rules: options[labRules] ?? soundServiceRules,
      sessionOf: (call, transaction) => link.sessionOf(call, transaction),
      end: (branchDecision) => this.#end(branchDecision),
    }
    this.#decisions = new Batcher({
      send: (batch) => {
        const branches = batch.map(({ branchDecision }) => branchDecision)
        const traces = batch.map(({ trace }) => trace)
        return this.#send({ do: 'end', branches, ms: this.#timeoutMs }, endResponseSchema, traces)
      },
      sizeOf: ({ branchDecision }) =>
        Math.max(asciiJson(branchDecision).length, branchesLengthMax / itemsMax),
      sizeMax: branchesLengthMax,
      waitMs: batchWaitMs,
      clock,
    })
  }

  begin(options: BranchOptions): Promise<Branch<Session>> {
    return Promise.resolve(new ServiceBranch(options, this.#context))
  }

  /** One name for each transaction of a coordinator that has branches in this service, or behind it. */
  async prepared(prefix: string, unreached?: (error: unknown) => void): Promise<readonly string[]> {
    const { parts: branches, silent: unreachable } = await this.inDoubt(coordinatorOf(prefix))
    for (const reason of unreachable) {
      unreached?.(new TxError('outcome-unknown', `branches may be prepared in ${reason}`))
    }
    const names = branches.map((branch) => `${transactionOf(branch)}/*`)
    return [...new Set(names)].filter((name) => name.startsWith(prefix))
  }

  /** The prepared branches of a coordinator in this service and behind it, and the resources that did not respond. */
  async inDoubt(coordinator: string): Promise<ListResponse> {
    const branches: string[] = []
    const unreachable = new Set<string>()
    for (let pages = 0; pages < pagesMax; pages++) {
      const page = await this.list(
        coordinator,
        branches.at(-1) ?? '',
        newScan(this.#context.clock, this.#timeoutMs),
      )
      branches.push(...page.parts)
      for (const one of page.silent) unreachable.add(one)
      if (page.parts.length < pageMax) break
    }
    return { parts: branches, silent: [...unreachable] }
  }

  /** Without evidence, this is recovery's rollback of a transaction that has ended. It ends all its branches. */
  async finish({ id, evidence }: BranchKey, decision: 'commit' | 'rollback'): Promise<BranchEnd> {
    const tx = transactionOf(id)
    if (evidence === '' && decision === 'rollback')
      return await this.sweep(tx, newScan(this.#context.clock, this.#timeoutMs))
    const branches = readStored('the decision log', branchesSchema, JSON.parse(evidence))
    return await this.#end({ tx, decision, parts: branches })
  }

  /** Only the log knows how a service's branch ends, because it never commits in one phase. */
  endOf(): Promise<BranchEnd> {
    return Promise.resolve('unknown')
  }

  /** @internal */
  list(coordinator: string, after: string, scan: Scan): Promise<ListResponse> {
    return this.#send({ do: 'list', coordinator, after, ...scan }, listResponseSchema)
  }

  /** @internal */
  async sweep(tx: string, scan: Scan): Promise<BranchEnd> {
    const [end] = await this.#send({ do: 'sweep', tx, ...scan }, endResponseSchema)
    return this.#outcomeOrThrow(end)
  }

  /** Rejects instead of returning `open`, so that the callers of this service do not multiply the attempts. */
  async #end(branchDecision: BranchDecision): Promise<BranchEnd> {
    const trace = this.#link.activeTrace?.() ?? {}
    for (let attempt = 1; attempt <= attemptsMax; attempt++) {
      const end = this.#outcomeOrThrow(await this.#decisions.add({ branchDecision, trace }))
      if (end !== 'open') return end
    }
    const text = `a branch of ${branchDecision.tx} in '${this.name}' is still tied to another replica`
    throw new TxError('outcome-unknown', text)
  }

  #outcomeOrThrow(end: EndResult | undefined): BranchEnd {
    if (typeof end === 'string') return end
    throw new TxError('outcome-unknown', `'${this.name}' could not end a part: ${end?.failed}`)
  }

  async #send<Result>(
    request: PhaseTwoRequest,
    schema: v.GenericSchema<Result>,
    traces?: readonly TraceHeaders[],
  ): Promise<Result> {
    const { key } = this.#context
    const token = key.sign('order', request)
    const response = await this.#link.deliver(token, request, traces)
    if (key.hasSigned({ respondsTo: token }, response)) return messageIn(response, schema)
    throw new TxError(
      'outcome-unknown',
      `the response to a phase-two request was not signed by '${this.name}'`,
    )
  }
}

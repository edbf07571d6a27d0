/**
 * A service that takes part in the transactions of its callers: two-phase commit in a tree.
 *
 * 1. A request brings the name of a transaction. The service does its work, and prepares it.
 * 2. The answer names the prepared parts. That is the vote.
 * 3. The coordinator logs its decision with these names, and sends an order to commit them.
 *
 * Only the coordinator has a log, and a service remembers nothing between two requests. A prepared part
 * waits in its database, and never asks or decides. What no vote has named is found by the coordinator's
 * recovery, which each service passes on, and is rolled back.
 *
 * Source: Mohan, Lindsay and Obermarck, 'Transaction management in the R* distributed database
 * management system', 1986, section 2.2 (hierarchical two-phase commit).
 */
import {
  type InterruptibleClock,
  type Milliseconds,
  orAborted,
  systemClock,
} from '@lockstep/process'
import { endsWithin, guardedObserver, messageOf, option } from '@lockstep/process/async'
import { warn } from '@lockstep/process/internal'
import { asCurrent } from '../core/current.ts'
import type { DecidedBranch } from '../core/decision-log.ts'
import { type GlobalTransaction, Participants } from '../core/global-transaction.ts'
import { labRules, type WithLabRules } from '../core/lab-rules.ts'
import type { TxObserver } from '../core/observer.ts'
import { aClock, checkTxOptions } from '../core/options.ts'
import { drawPartName, namesMax } from '../core/part-name.ts'
import { resourcesByName } from '../core/participants-by-mode.ts'
import type { Mode, Resource, Resources } from '../core/resource.ts'
import { soundRules } from '../core/rules.ts'
import { aTimeout, deadlineOf } from '../core/timeout.ts'
import { traced, type Tracer } from '../core/tracing.ts'
import { checkResourceName } from '../core/transaction-id.ts'
import { TxError } from '../core/tx-error.ts'
import { type OrderBody, tokenIn } from './body.ts'
import { headerOf, type IncomingRequest, type OutgoingResponse } from './headers.ts'
import { failure, Orders } from './orders.ts'
import { type ServiceRules, soundServiceRules } from './rules.ts'
import { aServiceName, type Caller, Callers, type Secrets, someSecrets } from './secrets.ts'
import { ServiceError } from './service-error.ts'
import { ServiceResource } from './service-resource.ts'
import { messageIn } from './token.ts'
import { aTraceContext, inTraceOf, type TraceContext } from './trace-context.ts'
import { emitIn } from './request-events.ts'
import { ballotOf, type RequestBallot } from './request-ballot.ts'
import {
  bodyLengthMax,
  type Ended,
  headerLengthMax,
  type Join,
  joinSchema,
  type Listed,
  type Order,
  orderSchema,
  type Part,
  transactionHeader,
} from './wire.ts'

/** Says what a service works with. */
export interface ServiceOptions<All extends Resources> extends WithLabRules<ServiceRules> {
  /** The same in all replicas, and different from that of every other service. It must never change. */
  readonly name: string
  /** Its databases, and the services that it calls, by names that never change. */
  readonly resources: All
  /** Whom it admits. */
  readonly secrets: Secrets
  /** The longest time for the work of one request, whatever its caller allows. Default: 60 s. */
  readonly timeoutMs?: Milliseconds
  readonly clock?: InterruptibleClock
  /** `failed` hears of a resource that did not carry out an order. The coordinator repeats the order. */
  readonly observer?: Pick<TxObserver, 'failed'>
  /** A tracer of OpenTelemetry. Each `join` gets a span. */
  readonly tracer?: Tracer
  /** Makes that span a child of the caller's. */
  readonly traceContext?: TraceContext
}

/** What the work of a request gets. The caller has chosen the `mode`, which says what its sessions are. */
export type JoinedTransaction<All extends Resources, In extends Mode = Mode> = In extends Mode
  ? GlobalTransaction<All, In> & { readonly mode: In }
  : never

/** A service cannot commit anything by itself. */
const votingRules = { ...soundRules, mayCommitAlone: () => false }
/** The share of an order's time that is left for the resources. The rest is for the way back. */
const share = 0.8
/** A failed request waits so long for its rollback. */
const rollbackMs: Milliseconds = 5_000

/** Does the work of requests in the transactions of their callers. */
export class Service<All extends Resources> {
  readonly #options: ServiceOptions<All>
  readonly #resources: ReadonlyMap<string, Resource>
  readonly #clock: InterruptibleClock
  readonly #callers: Callers
  readonly #orders: Orders

  /** @throws {TxError} `invalid-option`. */
  constructor(options: ServiceOptions<All>) {
    checkTxOptions<ServiceOptions<Resources>>(options, {
      name: aServiceName,
      resources: option.required(option.any),
      secrets: someSecrets,
      timeoutMs: aTimeout,
      clock: aClock,
      observer: option.any,
      tracer: option.having('startActiveSpan'),
      traceContext: aTraceContext,
    })
    const { name, clock = systemClock } = options
    const resources = resourcesByName(options.resources)
    for (const [own, resource] of resources) checkResource(name, own, resource)
    const { failed } = guardedObserver(options.observer, ['failed'])
    const rules = options[labRules] ?? soundServiceRules
    this.#options = options
    this.#resources = resources
    this.#clock = clock
    this.#callers = new Callers(name, options.secrets)
    this.#orders = new Orders({ name, resources, clock, rules, failed })
  }

  /** Whether a request claims to belong to a transaction. Only `join` checks that claim. */
  hasTransaction(request: IncomingRequest): boolean {
    return headerOf(request, transactionHeader) !== undefined
  }

  /**
   * Does the work in the transaction of a request, prepares it, and sets the vote as a header of the response.
   * Send the response afterwards, with a status of 2xx if the work is to count.
   *
   * If the work throws, its changes are rolled back, and `join` rejects with the same error.
   *
   * @throws {ServiceError} before any work, if the request has no valid token.
   * @throws {TxError} `timed-out` or `rolled-back`.
   */
  async join<Value>(
    request: IncomingRequest,
    response: OutgoingResponse,
    work: (transaction: JoinedTransaction<All>) => Promise<Value>,
  ): Promise<Value> {
    const { name, tracer, traceContext } = this.#options
    const token = headerOf(request, transactionHeader)
    if (token === undefined)
      throw new ServiceError(
        'unauthenticated',
        `'${name}' does this only in a caller's transaction`,
      )
    const caller = this.#callers.signerOf('join', token, headerLengthMax)
    const join = messageIn(token, joinSchema)
    caller.mustSpeakFor(coordinatorOf(join.tx))
    const ballot = ballotOf(request, response, (vote) => caller.key.sign({ answers: token }, vote))
    const about = { transaction: join.tx, mode: join.mode, service: name }
    return await inTraceOf(traceContext, request, () =>
      traced(tracer, 'join', about, () => this.#prepare(join, request, ballot, work)),
    )
  }

  /**
   * Carries out an order of a coordinator. Takes the body of its POST, as parsed JSON, text or a stream, and
   * returns the body of the answer.
   *
   * @throws {ServiceError} if the order is not valid. It then had no effect.
   */
  async answer(body: unknown): Promise<OrderBody> {
    const token = await tokenIn(body)
    const caller = this.#callers.signerOf('order', token, bodyLengthMax)
    const answer = await this.#obey(messageIn(token, orderSchema), caller)
    return { token: caller.key.sign({ answers: token }, answer) }
  }

  async #prepare<Value>(
    { tx, mode, ms, hops }: Join,
    request: IncomingRequest,
    ballot: RequestBallot,
    work: (transaction: JoinedTransaction<All>) => Promise<Value>,
  ): Promise<Value> {
    const { name, resources, timeoutMs: longestMs = 60_000 } = this.#options
    const clock = this.#clock
    const timeoutMs = Math.max(1, Math.min(ms, longestMs))
    ballot.open()
    const deadline = deadlineOf(clock, timeoutMs)
    const joined = { hops, nameOf: (resource: string) => drawPartName(name, resource, clock) }
    const participants = new Participants(tx, resources, { mode, timeoutMs, deadline, joined })
    emitIn(participants, request)
    try {
      const working = asCurrent(participants, () => work(participants as JoinedTransaction<All>))
      const value = await orAborted(working, deadline)
      const voted = await orAborted(participants.vote(votingRules), deadline)
      ballot.cast(voted.is === 'prepared' ? voted.branches.map((one) => this.#partOf(one)) : [])
      return value
    } catch (error) {
      await endsWithin(participants.rollback(), { clock, timeoutMs: rollbackMs })
      ballot.abstain()
      throw error
    } finally {
      deadline.clear()
      participants.release()
    }
  }

  #partOf({ resource, id, evidence }: DecidedBranch): Part {
    const isService = this.#resources.get(resource) instanceof ServiceResource
    const name = id.slice(id.lastIndexOf('/') + 1)
    return [name, isService ? (JSON.parse(evidence) as readonly Part[]) : evidence]
  }

  async #obey(order: Order, caller: Caller): Promise<Ended | Listed> {
    const ms = Math.ceil(Math.min(order.ms, this.#options.timeoutMs ?? 60_000) * share)
    if (order.do === 'end') {
      // One order can carry the branches of several coordinators. A refused one must not hold up the others.
      const ends = order.branches.map(async (branch) => {
        caller.mustSpeakFor(coordinatorOf(branch.tx))
        return await this.#orders.end(branch, ms)
      })
      return await Promise.all(
        ends.map((end) => end.catch((error: unknown) => failure(messageOf(error)))),
      )
    }
    const scan = { via: order.via, ms }
    caller.mustSpeakFor(order.do === 'list' ? order.coordinator : coordinatorOf(order.tx))
    return order.do === 'list'
      ? await this.#orders.list(order.coordinator, order.after, scan)
      : [await this.#orders.sweep(order.tx, scan)]
  }
}

function coordinatorOf(transaction: string): string {
  return transaction.split('/')[1] ?? ''
}

function checkResource(service: string, name: string, resource: Resource): void {
  checkResourceName(name)
  if (resource instanceof ServiceResource && resource.name === service)
    warn(
      `'${service}' calls a service of its own name. Recovery takes that for a replica, and never looks at its databases. If it is none, rename it`,
    )
  if (resource.kind === 'last')
    throw new TxError(
      'invalid-option',
      `a service must prepare, and the last resource '${name}' cannot`,
    )
  if (service.length + name.length <= namesMax) return
  const text = `'${service}' and '${name}' may have ${namesMax} characters together`
  throw new TxError('invalid-option', text)
}

import {
  type Message,
  type NodeId,
  type Process,
  type RecoveredState,
  Refusal,
} from '@lockstep/process'
import { InvalidOptionError } from '@lockstep/process/async'
import { Admission } from './admission.ts'
import { completeConfig, isMember, type ZabConfig, type ZabOptions } from './config.ts'
import type { ServerContext, RequestProcessor } from './request-processor.ts'
import { adaptMachine, type Machine } from './machine-adapter.ts'
import type { NodeContext } from './node-context.ts'
import { Replica } from './replica.ts'
import { Requests } from './requests.ts'
import { type Rules, zab } from './rules.ts'
import { assertInvariants } from './invariants.ts'
import type { StateMachine } from './state-machine.ts'
import type { DiskRecord, SavedSnapshot } from './storage.ts'
import { isFromServer } from './validate.ts'
import { type ZabView, viewOf } from './view.ts'
import { Zab } from './zab.ts'

/**
 * A server that replicates a state machine: ZAB, this server's copy of the machine, and its clients.
 *
 * The runtime must guarantee, besides the contract of `Context`, that a server whose disk was lost comes back
 * with an empty one, and not with an old copy. A majority of the others has kept theirs.
 */
export class ZabNode implements Process<Message, DiskRecord, SavedSnapshot> {
  readonly id: NodeId
  readonly zab: Zab
  readonly replica: Replica
  readonly #context: NodeContext
  readonly #serverContext: ServerContext
  /** The request processor for Lockstep's own clients, and then those of gateways. */
  readonly #processors: RequestProcessor[]
  #refused = 0
  /** Called when a requested shutdown is complete. */
  #finished: (() => void) | undefined

  constructor(
    context: NodeContext,
    config: ZabConfig & ZabOptions,
    rules: Rules,
    machine: StateMachine,
    processor: (serverContext: ServerContext) => RequestProcessor = (serverContext) =>
      new Requests(serverContext),
  ) {
    if (!isMember(config, context.id)) {
      throw new InvalidOptionError(
        `${context.id} must be one of the voters, or one of the observers`,
      )
    }
    this.id = context.id
    this.#context = context
    this.replica = new Replica(machine, config)
    this.zab = new Zab(context, config, rules, this.replica)
    const admission = new Admission(config)
    this.#serverContext = {
      context,
      config,
      rules,
      zab: this.zab,
      replica: this.replica,
      admission,
    }
    this.#processors = [processor(this.#serverContext)]
  }

  /**
   * Adds a request processor for the clients of a gateway. Call it between two steps.
   *
   * @internal
   */
  addFront<Added extends RequestProcessor>(make: (serverContext: ServerContext) => Added): Added {
    const processor = make(this.#serverContext)
    this.#processors.push(processor)
    return processor
  }

  start(saved: RecoveredState<DiskRecord, SavedSnapshot>): void {
    this.zab.start(saved)
  }

  receive(from: NodeId, message: Message): void {
    if (!isFromServer(message)) {
      for (const processor of this.#processors)
        if (processor.receive?.(from, message) === true) return
      this.#refused++
      this.#context.mark('refused a message', { from })
    } else if (message.type !== 'Notification') this.zab.onLinked(from, message)
    else this.zab.onNotification(from, message)
  }

  timeout(timer: string): void {
    this.zab.timeout(timer)
    for (const processor of this.#processors) processor.timeout?.(timer)
  }

  hungUp(peer: NodeId): void {
    this.zab.hungUp(peer)
  }

  synced(position: number): void {
    this.zab.storage.synced(position)
  }

  flush(): void {
    this.zab.flush()
    const delivered = this.zab.takeDelivered()
    const settled = this.zab.takeSettled()
    for (const processor of this.#processors) {
      processor.onDelivered(delivered)
      for (const one of settled) processor.onOutcome(one)
      if (!this.zab.isServing) processor.onLeaderLost()
      processor.flush?.()
    }
    assertInvariants(this.zab, this.replica.applied.index)
    if (this.#open === 0 && this.zab.isDone) this.#finished?.()
  }

  get #open(): number {
    return this.#processors.reduce((sum, { open }) => sum + open, 0)
  }

  /** Drains outstanding requests, so that no client is left with an unknown outcome. */
  stop(finished: () => void): void {
    this.#finished = finished
    this.zab.retire()
  }

  /** The position of the last applied transaction, and then the parts of the machine's snapshot. */
  backup(): readonly unknown[] {
    if (!this.zab.isServing) {
      throw new Refusal('not-serving', 'it has no leader now, so its state may be out of date')
    }
    const { at, parts } = this.replica.state
    return [at, ...parts]
  }

  view(): ZabView {
    const { applied } = this.replica
    const counts = { openRequests: this.#open, refused: this.#refused }
    return viewOf(this.id, this.zab, { applied: applied.index, ...counts })
  }
}

/**
 * Replicates a state machine with ZAB. Returns a server factory for the simulator or `startNode`. Every
 * server gets a machine of its own, and a new one whenever it starts.
 *
 * @throws {InvalidOptionError} if the settings are invalid, or do not name the server.
 */
export function broadcast<Operation, Answer, Query>(
  machine: () => Machine<Operation, Answer, Query>,
  options: ZabOptions,
): (context: NodeContext) => ZabNode {
  const config = completeConfig(options)
  return (context) => new ZabNode(context, config, zab, adaptMachine(machine()))
}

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
import type { Backstage, Front } from './front.ts'
import { adapted, type Machine } from './machine-adapter.ts'
import type { NodeContext } from './node-context.ts'
import { Replica } from './replica.ts'
import { Requests } from './requests.ts'
import { type Rules, zab } from './rules.ts'
import { assertSound } from './soundness.ts'
import type { StateMachine } from './state-machine.ts'
import type { DiskRecord, SavedSnapshot } from './storage.ts'
import { isFromServer } from './validate.ts'
import { type ZabView, viewOf } from './view.ts'
import { Zab } from './zab.ts'

/**
 * A server that replicates a state machine: ZAB, this server's copy of the machine, and its clients.
 *
 * The world must guarantee, besides the contract of `Context`, that a server whose disk was lost comes
 * back with an empty one, and not with an old copy. A majority of the others has kept theirs.
 */
export class ZabNode implements Process<Message, DiskRecord, SavedSnapshot> {
  readonly id: NodeId
  readonly zab: Zab
  readonly replica: Replica
  readonly #context: NodeContext
  readonly #stage: Backstage
  /** The front for Lockstep's own clients, and then those of gateways. */
  readonly #fronts: Front[]
  #refused = 0
  /** Says that this server may end, once it was asked to. */
  #finished: (() => void) | undefined

  constructor(
    context: NodeContext,
    config: ZabConfig & ZabOptions,
    rules: Rules,
    machine: StateMachine,
    front: (stage: Backstage) => Front = (stage) => new Requests(stage),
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
    this.#stage = { context, config, rules, zab: this.zab, replica: this.replica, admission }
    this.#fronts = [front(this.#stage)]
  }

  /**
   * Adds a front for the clients of a gateway. Call it between two steps.
   *
   * @internal
   */
  addFront<Added extends Front>(make: (stage: Backstage) => Added): Added {
    const front = make(this.#stage)
    this.#fronts.push(front)
    return front
  }

  start(saved: RecoveredState<DiskRecord, SavedSnapshot>): void {
    this.zab.start(saved)
  }

  receive(from: NodeId, message: Message): void {
    if (!isFromServer(message)) {
      for (const front of this.#fronts) if (front.receive?.(from, message) === true) return
      this.#refused++
      this.#context.mark('refused a message', { from })
    } else if (message.type !== 'Notification') this.zab.onLinked(from, message)
    else this.zab.onNotification(from, message)
  }

  timeout(timer: string): void {
    this.zab.timeout(timer)
    for (const front of this.#fronts) front.timeout?.(timer)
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
    for (const front of this.#fronts) {
      front.answer(delivered)
      for (const one of settled) front.settle(one)
      if (!this.zab.isServing) front.leave()
      front.flush?.()
    }
    assertSound(this.zab, this.replica.applied.index)
    if (this.#open === 0 && this.zab.isDone) this.#finished?.()
  }

  get #open(): number {
    return this.#fronts.reduce((sum, { open }) => sum + open, 0)
  }

  /** Ends what clients have begun. So no client has to wonder what became of its operation. */
  stop(finished: () => void): void {
    this.#finished = finished
    this.zab.retire()
  }

  /** The place of the last applied transaction, and then the parts of the machine's snapshot. */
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
 * Makes a replicated machine of one that knows nothing of other servers. The simulator and `startNode`
 * run what this returns. Every server gets a machine of its own, and a new one whenever it starts.
 *
 * @throws {InvalidOptionError} when the settings cannot work, or do not name the server.
 */
export function broadcast<Operation, Answer, Query>(
  machine: () => Machine<Operation, Answer, Query>,
  options: ZabOptions,
): (context: NodeContext) => ZabNode {
  const config = completeConfig(options)
  return (context) => new ZabNode(context, config, zab, adapted(machine()))
}

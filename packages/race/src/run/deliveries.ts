import type { RaceFault } from '../file/settings.ts'
import { type Consumer, type DelayedMessage, type Offer, rounds } from '../offer.ts'
import { Actor } from './actor.ts'
import type { Gate } from './gate.ts'
import type { Injector } from './injector.ts'
import { Jobs } from './jobs.ts'
import type { ActorMove, DeliveryMoves } from './moves.ts'
import { freeWorkerIndex, noteSharedConnection, recordGap, type RunState } from './run-state.ts'
import { statementsIn } from './step-log.ts'

/** A message, with the worker that will get it, or in whose column it will expire. */
interface Pending {
  readonly worker: Actor
  job: Offer | DelayedMessage
}

/** What expires between the requests of a serial run. */
export interface Expiries {
  /** The request before which the keys expire. */
  readonly keysBefore?: number | undefined
  /** For each position: the delayed messages of this many first requests expire before it. The others expire at the end. */
  readonly messages?: readonly number[] | undefined
}

/** Turns the waiting messages into moves of one run, and carries those out. */
export class Deliveries {
  readonly jobs: Jobs
  readonly #run: RunState
  readonly #gates: readonly Gate[]
  readonly #injector: Injector
  readonly #expiries: Expiries['messages']
  /** For each delayed message, the number of requests that had begun when it came. */
  readonly #origins = new Map<DelayedMessage, number>()
  readonly #pending = new Map<string | DelayedMessage, Pending>()
  /** The latest worker of each consumer. */
  readonly #workers = new Map<object, Actor>()
  /** For each delayed message: its publisher, and the workers that were under way or that these have caused. */
  readonly #causes = new Map<DelayedMessage, Set<Actor>>()

  constructor(
    run: RunState,
    gates: readonly Gate[],
    injector: Injector,
    expiries: Expiries['messages'],
  ) {
    this.#run = run
    this.#gates = gates
    this.#injector = injector
    this.#expiries = expiries
    this.jobs = new Jobs(run, gates)
  }

  /** A queue whose first message has come back too often. */
  get endlessQueue(): string | undefined {
    return [...this.#pending.values()].find(({ job }) => job.round > rounds.max)?.job.queue
  }

  /** Called when all is over. Names the queues whose messages may have had further effects. */
  noteUntested(): void {
    const { context } = this.#run
    const { broker } = context.deployment.queues
    if (broker === undefined) return
    const counts = (queue: string): boolean => !context.settings.ignore(queue)
    const { unconsumed, topology } = broker
    const { endlessQueue } = this
    if (endlessQueue !== undefined && this.#mayBeBatch())
      broker.unsupported(`basic.publish ${endlessQueue} × ${rounds.max}`)
    for (const message of this.#delayed())
      if (!this.#canExpire(message)) context.doubt('delayed-message', message.queue)
    for (const queue of unconsumed.filter(counts)) context.profile.unconsumed.add(queue)
    for (const queue of topology.isShared ? [...topology.withPolicy, ...unconsumed] : [])
      if (counts(queue)) context.doubt('broker-policy', queue)
  }

  /** Looks for messages. `stepped` took the last step. */
  async refresh(stepped: Actor | undefined): Promise<void> {
    const { actors, context } = this.#run
    const { queues } = context.deployment
    const messages = (await queues.offers()).filter(({ queue }) => queue !== this.#run.withheld)
    const offers = [...messages, ...(await this.jobs.offers())]
    const delayed = this.#delayed()
    for (const message of delayed) {
      const causes = actors.filter((one) => one === stepped || one.role === 'worker')
      if (this.#causes.has(message)) continue
      this.#causes.set(message, new Set(causes))
      this.#origins.set(message, this.#begun)
    }
    const jobs = new Map<string | DelayedMessage, Pending['job']>(
      offers.map((one) => [one.id, one]),
    )
    if (delayed[0] !== undefined && this.#isDue(delayed[0])) jobs.set(delayed[0], delayed[0])
    for (const [key, pending] of this.#pending) {
      const job = jobs.get(key)
      if (job !== undefined) pending.job = job
      else {
        pending.worker.end()
        this.#pending.delete(key)
      }
    }
    for (const [key, job] of jobs)
      if (!this.#pending.has(key) && this.#isPossible(job)) this.#add(key, job, stepped)
  }

  /** The moves of the messages that are ordered, and that of one which has come back too often for that. */
  moves(): DeliveryMoves {
    const { settings } = this.#run.context
    const possible = [...this.#pending.values()].filter(({ job }) => this.#isPossible(job))
    const moveOf = ({ worker, job }: Pending): ActorMove => ({
      by: worker,
      actor: worker.index,
      shape: 'shape' in job ? job.shape : job.statement.shape,
      command: undefined,
      faults:
        'shape' in job && job.canRedeliver && job.round <= rounds.ordered
          ? settings.faults.filter((fault) => fault === 'redeliver')
          : [],
      isSpinning: false,
      isRepeat: false,
      isDelivery: true,
    })
    const last = possible.find(({ job }) => job.round > rounds.ordered && job.round <= rounds.max)
    const movesOf = (pending: Pending): readonly ActorMove[] => {
      const move = moveOf(pending)
      const shape = this.#expiryOf(pending.job)?.statement.shape
      return shape ? [move, { ...move, shape, faults: ['expire'], needsFault: true }] : [move]
    }
    return {
      ordered: possible.filter(({ job }) => job.round <= rounds.ordered).flatMap(movesOf),
      last: last && moveOf(last),
    }
  }

  /** Delivers a worker's message, or lets it expire. After `redeliver`, it is offered once more. */
  async take({ by: worker, needsFault }: ActorMove, fault?: RaceFault): Promise<void> {
    const { context, actors, log } = this.#run
    const { profile } = context
    const [key, pending] = [...this.#pending].find(([, one]) => one.worker === worker) ?? []
    if (key === undefined || pending === undefined) return
    const job = (needsFault && this.#expiryOf(pending.job)) || pending.job
    this.#pending.delete(key)
    profile.hasWorkers = true
    if (job.round > rounds.ordered) await this.#passTime(worker)
    if ('shape' in job) await this.#deliver(worker, job, fault === 'redeliver')
    else {
      job.expire()
      log.addDelivery(worker, job, false)
      worker.end()
    }
    for (const { cycles } of actors) cycles.invalidate()
  }

  /**
   * Delivers at once, to a worker that is numbered now, and returns whether it did. That is for a poll which cannot
   * wait, and for an old plan, which has no such steps.
   */
  async takeAtOnce(stepped: Actor | undefined): Promise<boolean> {
    const { context, actors, isSerial, jobs } = this.#run
    const oldWorkers = isSerial ? undefined : context.profile.oldWorkers
    const move = this.moves().ordered.find(({ shape }) => {
      const job = jobs.find(({ statement }) => statement.shape === shape)
      if (oldWorkers === undefined) return job?.canWait === false
      return oldWorkers !== 'polls' || job !== undefined
    })
    if (move === undefined) return false
    const isFed = oldWorkers === 'own-number' && stepped?.job?.statement.shape !== move.shape
    const others = actors.filter((one) => one.state === 'active' || (isFed && one === stepped))
    if (oldWorkers !== undefined) {
      move.by.index = context.settings.requests.length
      while (others.some(({ index }) => index === move.by.index)) move.by.index++
    }
    await this.take(move)
    return true
  }

  async #deliver(worker: Actor, offer: Offer, keepsCopy: boolean): Promise<void> {
    const { context, log, wakeup } = this.#run
    const { profile, deployment } = context
    const [consumer] = this.#freeConsumersOf(offer)
    if (consumer === undefined) return worker.end()
    // A poll that cannot wait would keep a further replica busy too.
    const canWait = profile.background.get(offer.shape)?.canWait !== false
    const isCrowded = canWait && this.#gates.every((one) => this.#loadOf(one) > 0)
    this.#gates[consumer.replica]?.switchTo('ordering')
    const delivery = await deployment.queues.deliver(consumer, keepsCopy)
    const gate = this.#gates[delivery?.replica ?? consumer.replica]
    if (delivery === undefined || gate === undefined) return worker.end()
    this.#workers.set(consumer.identity, worker)
    if (consumer.prefetches) profile.prefetched.add(offer.queue)
    worker.replica = gate.replica
    worker.start()
    worker.job = {
      ...delivery,
      isSettled: delivery.settled === undefined,
      isVisible: offer.isVisible,
      isCrowded,
    }
    gate.activeAt = this.#run.progressAt = worker.activeAt
    profile.recordStep(delivery.statement)
    if (delivery.poll === undefined) log.addDelivery(worker, delivery, keepsCopy)
    else gate.startJob(delivery.poll, worker)
    void delivery.settled?.then(() => {
      if (!worker.isSilent && worker.open.length === 0 && worker.state === 'active')
        recordGap(this.#run, worker, '')
      worker.settle()
      gate.activeAt = this.#run.progressAt = worker.activeAt
      gate.timers.releaseDeferred()
      wakeup.notify()
    })
  }

  /** A listener may wait for a lock that nobody will release, or for a timer. */
  async #passTime(worker: Actor): Promise<void> {
    const { context, actors, wakeup } = this.#run
    const names = actors.findLast(({ job }) => job !== undefined)?.cycles.names ?? []
    const keys = (await this.#injector.expiring()).filter((key) => names.includes(key))
    await this.#injector.expire(worker, keys)
    await wakeup.sleep(context.settings.settleMs / rounds.max)
    this.#run.progressAt = context.clock.elapsed()
  }

  #add(key: string | DelayedMessage, job: Pending['job'], stepped: Actor | undefined): void {
    const [gate] = this.#gates
    if (gate === undefined) return
    const shape = 'shape' in job ? job.shape : job.statement.shape
    const { clock, profile } = this.#run.context
    const worker = new Actor('worker', freeWorkerIndex(this.#run), gate.replica, shape, clock)
    profile.deliveries.add(shape)
    this.#run.actors.push(worker)
    this.#pending.set(key, { worker, job })
    for (const causes of this.#causes.values())
      if ('shape' in job && stepped !== undefined && causes.has(stepped)) causes.add(worker)
  }

  #isPossible(job: Pending['job']): boolean {
    if (!('shape' in job) || this.#freeConsumersOf(job).length > 0) return true
    const { context } = this.#run
    if (job.prefetchedBeside) context.profile.backlogged.add(job.prefetchedBeside)
    if (job.wouldOverlap && !context.settings.ignore(job.queue))
      context.doubt('prefetched-message', job.queue)
    const isCrowded = this.#gates.every((gate) => this.#loadOf(gate) > 0)
    if (job.consumers.some(({ state }) => state === 'blocked'))
      noteSharedConnection(this.#run, job.shape, isCrowded)
    return false
  }

  /**
   * The best comes first. Actors in one process may share a connection, so that is the emptiest process. Then the
   * processes take turns, since a worker may rely on what it remembers.
   */
  #freeConsumersOf({ consumers }: Offer): readonly Consumer[] {
    const ranked = consumers.flatMap((consumer) => {
      const gate = this.#gates[consumer.replica]
      const worker = this.#workers.get(consumer.identity)
      const isAtWork = worker?.state === 'active' && worker.job?.settled === undefined
      if (!gate?.replica.isRunning || gate.mode === 'crashed') return []
      if (isAtWork || consumer.state === 'blocked') return []
      const served = this.#run.actors.filter(({ job, replica }) => job && replica === gate.replica)
      const load = gate.mode === 'paused' ? Number.MAX_SAFE_INTEGER : this.#loadOf(gate)
      return [{ consumer, load, served: served.length }]
    })
    return ranked
      .sort(
        (a, b) => a.load - b.load || a.served - b.served || a.consumer.replica - b.consumer.replica,
      )
      .map(({ consumer }) => consumer)
  }

  /** A request that is yet to start counts half. */
  #loadOf({ actors, replica }: Gate): number {
    const coming = this.#run.actors.filter(
      (one) => one.role === 'request' && one.state === 'unstarted' && one.replica === replica,
    )
    return actors.length + coming.length / 2
  }

  #delayed(): readonly DelayedMessage[] {
    const { deployment, settings } = this.#run.context
    return (deployment.queues.broker?.delayed ?? []).filter(({ queue }) => !settings.ignore(queue))
  }

  /** Whether the last worker changed a row and published again, as one does that works through a table in batches. */
  #mayBeBatch(): boolean {
    const steps = statementsIn(this.#run.log.steps)
    const last = steps.slice(steps.findLastIndex(({ isDelivery }) => isDelivery))
    return (
      last.some(({ statement }) => statement.message?.type === 'publish') &&
      last.some(({ reply }) => reply.type === 'changed' && reply.count > 0)
    )
  }

  /** With the fault `expire`, a message may wait for its listener until its TTL ends, as behind a backlog. */
  #expiryOf(job: Pending['job']): DelayedMessage | undefined {
    const { context } = this.#run
    const { faults, expireMs, ignore, invariant } = context.settings
    const delay = 'shape' in job && faults.includes('expire') ? job.delay : undefined
    if (delay === undefined || delay.ttlMs > expireMs || ignore(delay.queue)) return undefined
    if (invariant !== undefined) return delay
    context.doubt('expiring-message', delay.queue)
    return undefined
  }

  #canExpire({ ttlMs }: DelayedMessage): boolean {
    const { faults, settleMs } = this.#run.context.settings
    return ttlMs <= settleMs || faults.includes('expire')
  }

  /** No request is delayed for longer than `expireMs`, so a longer TTL outlasts the work that it belongs to. */
  #isDue(message: DelayedMessage): boolean {
    const { context, isSerial, actors } = this.#run
    const { settleMs, expireMs } = context.settings
    const hasEnded = ({ state }: Actor): boolean => state === 'ended'
    if (!this.#canExpire(message)) return false
    if (message.ttlMs > expireMs && ![...(this.#causes.get(message) ?? [])].every(hasEnded))
      return false
    if (!isSerial || message.ttlMs <= settleMs) return true
    const next = actors.find((one) => one.role === 'request' && !hasEnded(one))
    const isBefore = (this.#origins.get(message) ?? 0) <= (this.#expiries?.[this.#begun] ?? -1)
    return next === undefined || (next.state === 'unstarted' && isBefore)
  }

  /** The number of requests that have begun. */
  get #begun(): number {
    return this.#run.actors.filter((one) => one.role === 'request' && one.state !== 'unstarted')
      .length
  }
}

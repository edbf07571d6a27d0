// Over 450 lines: the life of a node, from its start to its crash, is one sequence of events.
import {
  type Build,
  type Message,
  type NodeId,
  type Process,
  Refusal,
  unreachable,
  worded,
} from '@lockstep/process'
import { messageOf } from '@lockstep/process/async'
import { SimClock } from './clock.ts'
import { SimDisk } from './disk.ts'
import { Draws } from './draws.ts'
import { decodedCopy } from './encoding.ts'
import { deepFreeze } from './freeze.ts'
import { type Due, Heap } from './heap.ts'
import type { InvariantViolation } from './lab/invariant-violation.ts'
import type { GivenDisk } from './lab/lab.ts'
import { Network, type Wires } from './network.ts'
import {
  type Alarm,
  type HangUp,
  Incarnation,
  type LooseDisk,
  type Machinery,
  type NodeEvent,
  SimNode,
  type SyncEnd,
  type WorkEnd,
} from './node.ts'
import { Script, type Wake } from './script.ts'
import { type Arrival, type Link, Topology } from './topology.ts'
import { rows, Trace } from './trace.ts'
import type { WorldOptions } from './world-options.ts'

/** Something that the world itself does at a time. The event of a schedule is no step of its own. */
interface Planned extends Due {
  readonly kind: 'planned' | 'scheduled'
  readonly apply: () => void
}

/** What waits in the heap. */
type Pending = NodeEvent | WorkEnd | Wake | Planned

/** How long a process that was asked to stop may take, in microseconds. */
const stopPatience = 5_000_000

/** A violation that was seen while the run went on. */
export interface Seen extends InvariantViolation {
  readonly step: number
  readonly node: NodeId
}

/**
 * The deterministic world: virtual time in whole microseconds, one thread, one seed.
 *
 * A step takes the earliest event from the heap and lets one process react to it. What the process
 * sends, sets and writes takes effect at once and becomes further events. Steps are synchronous;
 * the only promises are those of clients and of processes that say so, and `settled` tells when some
 * may be kept.
 */
export class SimWorld implements Machinery, Wires {
  now = 0
  steps = 0
  cause = -1
  /** Set when an event settled a promise: give it a macrotask before the next step, and then call `afterTurn`. */
  settled = false
  /** Set while a schedule decides which timer fires and which disk syncs. */
  isScheduled = false
  readonly trace: Trace
  readonly draws: Draws
  readonly topology: Topology
  readonly network: Network
  /** The servers: nodes, and services beside them. */
  readonly nodes: Map<NodeId, SimNode> = new Map()
  readonly clients: Map<NodeId, Script> = new Map()
  readonly marks: Map<string, number> = new Map()
  readonly violations: Seen[] = []
  readonly #options: WorldOptions
  readonly #heap = new Heap<Pending>()
  readonly #processes = new Map<NodeId, Process>()
  /** The incarnations whose last step left promises behind. */
  #unfinished: { readonly node: SimNode; readonly running: Incarnation }[] = []
  #order = 0
  #incarnations = 0
  /** What a throttled process has worked on, and reacts to now. */
  #worked: NodeEvent | undefined

  constructor(options: WorldOptions) {
    this.#options = options
    this.draws = new Draws(options.seed, options.forced)
    this.trace = new Trace(options.keeping)
    this.network = new Network(options.net, this, options.encodes ?? false, options.delayOf)
    this.topology = new Topology(this.draws)
  }

  /** The processes that are up, by id. */
  get processes(): ReadonlyMap<NodeId, Process> {
    return this.#processes
  }

  /** Adds a server; `start` brings it up. */
  add(id: NodeId, build: Build, replacement: Build = build): SimNode {
    const { skewMs, drift } = this.#options.clocks
    const off = (label: string): number => this.draws.next(`clock ${id}/${label}`) * 2 - 1
    const clock = new SimClock(1 + drift * off('drift'), Math.round(skewMs * 1000 * off('skew')))
    const node = new SimNode(this, id, this.trace.join(id), build, new SimDisk(), clock)
    node.replacement = replacement
    this.nodes.set(id, node)
    this.topology.join(node, () => true)
    return node
  }

  /** Adds a client, which talks to servers only. */
  client(id: NodeId): Script {
    const script = new Script(this, id, this.trace.join(id))
    this.clients.set(id, script)
    this.topology.join(script, (other) => this.nodes.has(other.id))
    return script
  }

  start(node: SimNode): void {
    if (node.state !== 'down') return
    node.state = 'up'
    node.incarnation++
    const saved = node.disk.saved()
    const { incarnation, index } = node
    this.cause = this.trace.add(
      this.now,
      this.steps,
      rows.start,
      index,
      -1,
      this.cause,
      '',
      incarnation,
    )
    const broken = this.#options.invariants?.starting?.(saved, node.id)
    if (broken !== undefined) this.violated(node, broken)
    const running = new Incarnation(this, node, ++this.#incarnations)
    node.running = running
    this.#processes.set(node.id, running.process)
    this.#guarded(node, running, () => running.process.start(saved))
  }

  /** Asks a process to finish. Its node ends once it has and all that it wrote is durable, or crashes when that takes too long. */
  stop(node: SimNode): void {
    const { running } = node
    if (node.state !== 'up' || running === undefined || running.isStopping) return
    running.isStopping = true
    this.cause = this.trace.add(this.now, this.steps, rows.stop, node.index, -1, this.cause, '', 0)
    this.at(this.now + stopPatience, () => {
      if (node.running === running) this.crash(node)
    })
    this.#guarded(node, running, () => {
      if (running.process.stop === undefined) running.finished()
      else running.process.stop(() => running.finished())
    })
  }

  /** The node loses its memory and a part of what it had not synced; under a schedule all of that. */
  crash(node: SimNode): void {
    if (node.state === 'down') return
    const { disk } = node
    const draw = this.draws.stream(`crash ${node.id}`)
    const loseAll = this.isScheduled || draw.next() < this.#options.disk.loseAll
    const kept = loseAll ? 0 : Math.floor(draw.next() * (disk.unsynced + 1))
    this.#down(node, '', disk.unsynced - kept)
  }

  #down(node: SimNode, name: string, lost: number): void {
    node.disk.crash(node.disk.unsynced - lost)
    if (node.running !== undefined) node.running.fuse = -1
    node.running = undefined
    node.state = 'down'
    node.backlog = []
    node.freeAt = 0
    this.#processes.delete(node.id)
    const { now, steps, cause } = this
    const row = this.trace.add(now, steps, rows.crash, node.index, -1, cause, name, lost)
    for (const link of node.links.values()) if (link.cuts === 0) this.hangUp(link, row)
  }

  /** The node crashes, and has another disk from now on. `whose` is its owner. Returns the old disk. */
  giveDisk(node: SimNode, name: GivenDisk, disk: LooseDisk, whose = -1): LooseDisk {
    const { now, steps, cause } = this
    this.cause = this.trace.add(now, steps, rows.disk, node.index, whose, cause, name, 0)
    this.crash(node)
    const old = { kept: node.disk.saved(), incarnation: node.incarnation }
    this.mount(node, name, disk)
    return old
  }

  /** A node that is down has another disk from now on. */
  mount(node: SimNode, name: GivenDisk, disk: LooseDisk): void {
    node.disk.hold(disk.kept)
    node.incarnation = disk.incarnation
    node.disks++
    if (name === 'empty') node.build = node.replacement
    this.#options.invariants?.given?.(node.id, name)
  }

  /** A connection ends, because of that row. Whoever hears over it is told, where the network does that. */
  hangUp(link: Link, row: number): void {
    const running = this.nodes.get(link.to.id)?.running
    if (!this.#options.net.hangUps || running?.process.hungUp === undefined) return
    this.push({ kind: 'hang-up', at: this.network.arrival(link), order: 0, link, running, row })
  }

  pause(node: SimNode): void {
    if (node.state !== 'up') return
    node.state = 'paused'
    this.trace.add(this.now, this.steps, rows.pause, node.index, -1, this.cause, '', 0)
  }

  /** The node goes on and gets all that came due meanwhile, in due order. */
  resume(node: SimNode): void {
    if (node.state !== 'paused') return
    node.state = 'up'
    this.trace.add(this.now, this.steps, rows.resume, node.index, -1, this.cause, '', 0)
    const backlog = node.backlog
    node.backlog = []
    for (const event of backlog) {
      event.at = this.now
      this.push(event)
    }
  }

  /**
   * Lets both clocks of a participant run at another rate. Timers of a process keep their local due time;
   * what a client waits for already comes at the old time.
   */
  setRate(node: SimNode | Script, rate: number): void {
    const old = node.clock.rate
    node.clock.setRate(this.now, rate)
    if (node instanceof Script) return
    for (const [name, { due, running, row }] of node.running?.timers ?? []) {
      const left = (Math.max(0, due - this.now) * old) / rate
      running.timers.set(name, this.alarm(Math.ceil(this.now + left), running, name, row))
    }
  }

  /** Plans something that the world itself does. */
  at(time: number, apply: () => void): void {
    this.push({ kind: 'planned', at: time, order: 0, apply })
  }

  alarm(at: number, running: Incarnation, name: string, row: number): Alarm {
    const alarm: Alarm = {
      kind: 'alarm',
      at,
      order: 0,
      node: running.node,
      running,
      name,
      due: at,
      armedAt: this.now,
      row,
    }
    this.push(alarm)
    return alarm
  }

  arrive(at: number, link: Link, message: Message, row: number): void {
    this.push({ kind: 'arrival', at, order: 0, link, message, row, received: false })
  }

  marked(node: SimNode, name: string, data: unknown): void {
    this.marks.set(name, (this.marks.get(name) ?? 0) + 1)
    this.trace.add(this.now, this.steps, rows.mark, node.index, -1, this.cause, name, 0, data)
  }

  freeze(value: unknown): void {
    if (this.#options.freeze) deepFreeze(value)
  }

  written<Value>(value: Value): Value {
    this.freeze(value)
    return this.#options.encodes === true ? decodedCopy(value) : value
  }

  violated(node: SimNode, broken: InvariantViolation): void {
    this.violations.push({ ...broken, step: this.steps, node: node.id })
    const { invariant, text } = broken
    const { now, steps, cause } = this
    this.trace.add(now, steps, rows.violation, node.index, -1, cause, invariant, 0, text)
  }

  /** Lets the observer look at a node whose view may have changed in this row. */
  show(node: SimNode, row: number): void {
    this.#options.onStep?.(node, row)
  }

  /** When the next event is due, or `undefined` when nothing will ever happen again. */
  get nextAt(): number | undefined {
    return this.#heap.nextAt
  }

  /** Takes one event. Without effect on `steps` where nobody reacts to it. */
  step(): void {
    const event = this.#heap.pop()
    if (event === undefined) return
    this.now = event.at
    switch (event.kind) {
      case 'alarm':
        if (!this.isScheduled) this.reach(event)
        return
      case 'arrival':
      case 'sync':
      case 'hang-up':
        this.reach(event)
        return
      case 'work':
        if (event.running.node.running !== event.running) return
        this.#worked = event.event
        this.reach(event.event)
        this.#worked = undefined
        return
      case 'planned':
      case 'scheduled':
        if (event.kind === 'planned') this.steps++
        this.cause = -1
        event.apply()
        return
      case 'wake':
        event.script.awake(event)
        return
      default:
        unreachable(event)
    }
  }

  /** Something reaches its node. */
  reach(event: NodeEvent): void {
    switch (event.kind) {
      case 'arrival':
        this.network.deliver(event)
        return
      case 'alarm':
        this.#fire(event)
        return
      case 'sync':
        this.#synced(event)
        return
      case 'hang-up':
        this.#hungUp(event)
        return
      default:
        unreachable(event)
    }
  }

  /** Whether a process cannot react yet: it stands still, or has to work first. */
  #waits(node: SimNode, event: NodeEvent): boolean {
    const { running, throttle } = node
    const isFree = throttle === 0 && node.freeAt <= this.now
    if (node.state !== 'paused' && (isFree || this.#worked === event)) return false
    if (event.kind === 'arrival') event.received = true
    if (node.state === 'paused' || running === undefined) {
      node.backlog.push(event)
      return true
    }
    const message = event.kind === 'arrival' ? event.message : undefined
    const effort = this.#options.effort?.(running.process, message) ?? 1
    node.freeAt = Math.max(this.now, node.freeAt) + Math.round(throttle * effort)
    this.push({ kind: 'work', at: node.freeAt, order: 0, running, event })
    return true
  }

  accept(node: SimNode, arrival: Arrival): void {
    if (this.#waits(node, arrival)) return
    const { link, message, row } = arrival
    this.steps++
    const { from } = link
    const { now, steps, trace } = this
    this.cause = trace.add(now, steps, rows.deliver, node.index, from.index, row, message.type, 0)
    const running = node.running as Incarnation
    this.#guarded(node, running, () => running.process.receive(from.id, message))
  }

  #fire(alarm: Alarm): void {
    const { node, running, name } = alarm
    if (node.running !== running || running.timers.get(name) !== alarm) return
    if (alarm.due > this.now) {
      alarm.at = alarm.due
      this.push(alarm)
      return
    }
    if (this.#waits(node, alarm)) return
    running.timers.delete(name)
    this.steps++
    this.cause = this.trace.add(this.now, this.steps, rows.fire, node.index, -1, alarm.row, name, 0)
    this.#guarded(node, running, () => running.process.timeout(name))
  }

  #synced(event: SyncEnd): void {
    const { running, row } = event
    const { node } = running
    if (node.running !== running) return
    const { disk } = node
    if (!event.finished) disk.finishSync()
    event.finished = true
    if (this.#waits(node, event)) return
    this.steps++
    const position = disk.durablePosition
    this.cause = this.trace.add(this.now, this.steps, rows.sync, node.index, -1, row, '', position)
    this.#guarded(node, running, () => {
      running.release()
      running.process.synced?.(position)
    })
  }

  #hungUp(event: HangUp): void {
    const { running, link, row } = event
    const { node } = running
    if (node.running !== running || link.cuts > 0) return
    if (this.#waits(node, event)) return
    this.steps++
    const { now, steps, trace } = this
    const { from } = link
    this.cause = trace.add(now, steps, rows['hang-up'], node.index, from.index, row, '', 0)
    this.#guarded(node, running, () => running.process.hungUp?.(from.id))
  }

  /** The promises that steps had left behind have run their course: looks at what they did. */
  afterTurn(): void {
    this.settled = false
    const unfinished = this.#unfinished
    this.#unfinished = []
    for (const { node, running } of unfinished) {
      if (node.running === running) this.#finish(node, running, () => undefined)
    }
  }

  /** Runs one step of a process, and then looks at what it left behind. */
  #guarded(node: SimNode, running: Incarnation, body: () => void): void {
    this.#finish(node, running, body)
    if (running.process.leavesPromises !== true || node.running !== running) return
    this.#unfinished.push({ node, running })
    this.settled = true
  }

  #finish(node: SimNode, running: Incarnation, body: () => void): void {
    try {
      body()
      if (running.fuse >= 0) running.process.flush?.()
    } catch (error) {
      const fact = worded('sim.threw', '{node} threw: {error}', {
        node: node.id,
        error: messageOf(error),
      })
      if (!(error instanceof Refusal))
        this.violated(node, { invariant: 'no process throws', text: fact.text, fact })
      this.crash(node)
      return
    }
    if (running.fuse < 0) {
      this.crash(node)
      return
    }
    const broken = this.#options.invariants?.stepped(running.process, node.id, running.number)
    if (broken !== undefined) this.violated(node, broken)
    this.show(node, this.cause)
    const { disk } = node
    if (running.finishedWrites !== undefined && disk.durableWrites >= running.finishedWrites)
      this.#down(node, 'stopped', disk.unsynced)
    else if (!this.isScheduled) this.beginSync(node, running)
  }

  /** Begins a sync, if there is something to write and none is in flight. */
  beginSync(node: SimNode, running: Incarnation): void {
    if (node.disk.unsynced === 0 || node.disk.syncing) return
    const { syncMinMs, syncSpreadMs } = this.#options.disk
    const drawn = node.syncs.next()
    const takes = Math.round((syncMinMs + syncSpreadMs * drawn) * 1000) + node.stall
    node.disk.beginSync()
    this.push({
      kind: 'sync',
      at: this.now + takes,
      order: 0,
      running,
      row: this.cause,
      finished: false,
    })
  }

  push(event: Pending): void {
    event.order = this.#order++
    this.#heap.push(event)
  }
}

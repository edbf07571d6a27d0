import type {
  Build,
  Context,
  Message,
  Milliseconds,
  NodeId,
  Process,
  RecoveredState,
} from '@lockstep/process'
import { microseconds, SimClock } from '../clock.ts'
import { SimDisk } from '../disk.ts'
import { Draws } from '../draws.ts'
import { scheduledStreamPrefix } from '../node.ts'
import type { PlainData } from './plain-data.ts'

/** An incarnation's initial state, as plain data. */
export interface InitialState {
  readonly saved: RecoveredState<unknown, unknown>
  /** How many disks the node has lost. */
  readonly disks: number
  readonly incarnation: number
  /** How far the node's clocks have advanced, in microseconds. */
  readonly clock: number
}

/** A message that has left a node. */
export interface Sent {
  readonly to: NodeId
  readonly message: Message
}

/** State shared by all nodes of a search. */
export interface NodeEnvironment {
  readonly seed: number
  readonly data: PlainData
  readonly marks: Set<string>
}

/** An incarnation outside the simulator. It behaves as it would in a scheduled run. */
export class StandaloneNode implements Context {
  readonly id: NodeId
  readonly incarnation: number
  readonly origin: InitialState
  readonly process: Process
  readonly disk: SimDisk = new SimDisk()
  readonly timers: Set<string> = new Set()
  /** The outbox, which the caller drains. */
  sent: Sent[] = []
  /** How many requests it has got from the client. */
  requests = 0
  readonly #environment: NodeEnvironment
  readonly #clock = new SimClock(1, 0)
  readonly #draws: Draws
  readonly #drawCounts = new Map<string, number>()
  /** How many properties this context has of its own. A process may add more. */
  readonly #keys: number
  /** The messages that wait for the next sync. */
  #held: Sent[] = []

  constructor(id: NodeId, build: Build, origin: InitialState, environment: NodeEnvironment) {
    this.id = id
    this.incarnation = origin.incarnation
    this.origin = origin
    this.#environment = environment
    this.#draws = new Draws(environment.seed)
    this.#clock.advance(origin.clock)
    this.disk.load(origin.saved)
    this.#keys = Reflect.ownKeys(this).length
    this.process = build(this)
  }

  /** Everything that determines this node's future behaviour. */
  get state(): unknown {
    const { disks, incarnation, clock } = this.origin
    const drawn = [...this.#drawCounts].map(([label, count]) => `${count} ${label}`).sort()
    const runtime = [
      disks,
      incarnation,
      clock,
      this.#clock.local(0),
      [...this.timers].sort(),
      drawn,
    ]
    const added = Reflect.ownKeys(this)
      .slice(this.#keys)
      .map((key): unknown => [key, Reflect.get(this, key)])
    return [runtime, this.#held, this.disk, this.process, added]
  }

  /** The next incarnation's initial state, after a crash or a lost disk. */
  next(losesDisk: boolean): InitialState {
    const { disks, incarnation } = this.origin
    const clock = this.#clock.local(0)
    if (losesDisk) return { saved: new SimDisk().saved(), disks: disks + 1, incarnation: 1, clock }
    return { saved: this.disk.saved(), disks, incarnation: incarnation + 1, clock }
  }

  fire(timer: string, passesMs: Milliseconds): void {
    this.#clock.advance(microseconds(passesMs))
    this.timers.delete(timer)
    this.process.timeout(timer)
  }

  sync(): void {
    this.disk.beginSync()
    this.disk.finishSync()
    this.sent.push(...this.#held)
    this.#held = []
    this.process.synced?.(this.disk.durablePosition)
  }

  wall(): Milliseconds {
    return Math.floor(this.#clock.wall(0) / 1000)
  }

  elapsed(): Milliseconds {
    return Math.floor((this.#clock.local(0) - this.origin.clock) / 1000)
  }

  random(label: string): number {
    this.#drawCounts.set(label, (this.#drawCounts.get(label) ?? 0) + 1)
    const streamPrefix = scheduledStreamPrefix(this.id, this.origin.disks, this.incarnation)
    return this.#draws.next(`${streamPrefix}/${label}`)
  }

  send(to: NodeId, message: Message): void {
    this.#environment.data.freeze(message)
    this.sent.push({ to, message })
  }

  sendOnceSynced(to: NodeId, message: Message): void {
    if (this.disk.unsynced === 0) this.send(to, message)
    else this.#held.push({ to, message })
  }

  setTimer(name: string): void {
    this.timers.add(name)
  }

  clearTimer(name: string): void {
    this.timers.delete(name)
  }

  append(entry: unknown): number {
    this.#environment.data.freeze(entry)
    return this.disk.append(entry)
  }

  saveSnapshot(snapshot: unknown, keepFrom: number): void {
    this.#environment.data.freeze(snapshot)
    this.disk.save(snapshot, keepFrom)
  }

  compact(snapshot: unknown, keepFrom: number): void {
    this.#environment.data.freeze(snapshot)
    this.disk.compact(snapshot, keepFrom, 1)
  }

  mark(name: string): void {
    this.#environment.marks.add(name)
  }
}

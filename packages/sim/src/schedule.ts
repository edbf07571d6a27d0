import {
  type Message,
  type Milliseconds,
  type NodeId,
  type Process,
  unreachable,
} from '@lockstep/process'
import { microseconds } from './clock.ts'
import { decodedCopy } from './encoding.ts'
import type { Exploring } from './lab/exploring.ts'
import type { InvariantViolation } from './lab/invariant-violation.ts'
import type { Invariants } from './lab/lab.ts'
import { scheduledClientId } from './lab/participant.ts'
import { emptyDisk, type Incarnation, type SimNode } from './node.ts'
import type { ScheduledEvent } from './scenario.ts'
import type { Arrival, Link } from './topology.ts'
import { rows } from './trace.ts'
import type { SimWorld } from './world.ts'

/** The lab's hooks that a schedule uses. */
type Hook = Pick<Exploring, 'look' | 'judge' | 'requests'>

/** The time between two events of a schedule. */
const gapMs: Milliseconds = 10

/** The time at which normal simulation resumes. */
export function scheduleEndMs(events: readonly ScheduledEvent[]): Milliseconds {
  return events.length === 0 ? 0 : (events.length + 1) * gapMs
}

/**
 * Replays a scenario's schedule, checking each step with the lab's invariants and its search checker. If an
 * event is impossible, normal simulation resumes.
 */
export class Schedule {
  /** The number of the event that could not happen, counted from 1. */
  impossible: number | undefined
  readonly #events: readonly ScheduledEvent[]
  readonly #exploring: Hook | undefined
  /** The messages that the schedule delivers, by link and number. Each is `undefined` until it is sent. */
  readonly #wanted = new Map<string, Arrival | undefined>()
  readonly #delivered = new Set<string>()
  readonly #sent = new Map<Link, number>()
  readonly #checkerState = new Map<string, unknown>()
  /** The last result of `look` for each incarnation. */
  readonly #looks = new Map<number, unknown>()
  /** How many requests each incarnation has got. */
  readonly #requests = new Map<Incarnation, number>()
  #nodes: readonly NodeId[] = []
  #request: Message | undefined
  readonly #replies = new Map<NodeId, Message[]>()
  #isChecking = true

  constructor(events: readonly ScheduledEvent[], exploring: Hook | undefined) {
    this.#events = events
    this.#exploring = exploring
    for (const event of events) {
      if (event.do === 'deliver')
        this.#wanted.set(keyOf(event.from, event.node, event.number), undefined)
    }
  }

  /** Combines the lab's invariants with its search checker, which runs if they pass. */
  combinedWith(own: Invariants): Invariants {
    return {
      stepped: (process, id, incarnation) => {
        const violation =
          own.stepped(process, id, incarnation) ?? this.#check(process, id, incarnation)
        if (violation !== undefined) this.#isChecking = false
        return violation
      },
      starting: (state, id) => own.starting?.(state, id),
      given: (id, disk) => own.given?.(id, disk),
    }
  }

  /** Takes control of a simulation before its servers start. */
  plan(world: SimWorld, nodes: readonly NodeId[]): void {
    this.#nodes = nodes
    world.isScheduled = true
    world.network.intercept = (link, message, row) => this.#intercept(world, link, message, row)
    for (const { clock } of world.nodes.values()) clock.setFrozen(0, true)
    const at = (ms: Milliseconds, act: () => void): void => {
      const apply = (): void => {
        if (world.isScheduled) act()
      }
      world.push({ kind: 'scheduled', at: microseconds(ms), order: 0, apply })
    }
    for (const [index, event] of this.#events.entries()) {
      at((index + 1) * gapMs, () => {
        const node = world.nodes.get(event.node)
        if (node !== undefined && this.#tryApply(world, node, event)) return
        this.impossible = index + 1
        this.#release(world)
      })
    }
    at(scheduleEndMs(this.#events), () => this.#release(world))
  }

  #intercept(world: SimWorld, link: Link, message: Message, row: number): boolean {
    const { from, to } = link
    if (from.id === scheduledClientId) {
      world.dispatch({
        kind: 'arrival',
        at: world.now,
        order: 0,
        link,
        message,
        row,
        received: false,
      })
      return true
    }
    if (to.id === scheduledClientId) {
      this.#replies.set(from.id, [...(this.#replies.get(from.id) ?? []), message])
    }
    if (!world.nodes.has(from.id) || !world.nodes.has(to.id)) return false
    const number = (this.#sent.get(link) ?? 0) + 1
    this.#sent.set(link, number)
    const key = keyOf(from.id, to.id, number)
    const arrival = {
      kind: 'arrival',
      at: 0,
      order: 0,
      link,
      message,
      row,
      received: false,
    } as const
    if (this.#wanted.has(key)) this.#wanted.set(key, arrival)
    else world.network.lose(link, message, row)
    return true
  }

  /** Applies an event, and returns whether it was possible. */
  #tryApply(world: SimWorld, node: SimNode, event: ScheduledEvent): boolean {
    if (event.do !== 'restart' && event.do !== 'lose-disk') {
      return (
        node.state === 'up' &&
        node.running !== undefined &&
        this.#tryDeliver(world, node.running, event)
      )
    }
    if ((event.kept ?? 0) > node.disk.unsynced) return false
    world.steps++
    if (event.do === 'restart') world.crash(node, event.kept)
    else world.replaceDisk(node, 'empty', emptyDisk)
    world.start(node)
    return true
  }

  #tryDeliver(world: SimWorld, running: Incarnation, event: ScheduledEvent): boolean {
    const { node } = running
    const due = { at: world.now, order: 0 }
    switch (event.do) {
      case 'deliver': {
        const key = keyOf(event.from, node.id, event.number)
        const arrival = this.#wanted.get(key)
        if (arrival?.message.type !== event.type || arrival.link.cuts > 0) return false
        const { link, message, row: sent } = arrival
        const row = this.#delivered.has(key) ? world.network.duplicate(link, message, sent) : sent
        this.#delivered.add(key)
        world.dispatch({ ...arrival, row })
        return true
      }
      case 'timeout':
        return tryFire(world, running, event.timer, event.passesMs ?? 0)
      case 'request': {
        const client = world.clients.get(scheduledClientId)
        const earlier = this.#requests.get(running) ?? 0
        const requests = this.#exploring?.requests?.(running.process, this.#nodes, earlier)
        const message = requests?.find(({ name }) => name === event.name)?.message
        if (client === undefined || message === undefined) return false
        this.#requests.set(running, earlier + 1)
        this.#request = message
        world.network.send(client, node.id, message)
        this.#request = undefined
        return true
      }
      case 'hang-up': {
        const link = world.nodes.get(event.from)?.links.get(node.id)
        if (link !== undefined) world.dispatch({ kind: 'hang-up', ...due, link, running, row: -1 })
        return link !== undefined
      }
      case 'sync':
        if (node.disk.unsynced === 0) return false
        node.disk.beginSync()
        world.dispatch({ kind: 'sync', ...due, running, row: -1, finished: false })
        return true
      case 'restart':
      case 'lose-disk':
        return false
      default:
        return unreachable(event)
    }
  }

  /** Hands clocks, timers, disks and the network back to the simulator. */
  #release(world: SimWorld): void {
    this.#isChecking = false
    world.isScheduled = false
    world.network.intercept = undefined
    for (const [key, arrival] of this.#wanted) {
      if (arrival === undefined || this.#delivered.has(key)) continue
      world.network.lose(arrival.link, arrival.message, arrival.row)
    }
    for (const node of world.nodes.values()) {
      node.clock.setFrozen(world.now, false)
      const { running } = node
      if (running === undefined) continue
      world.beginSync(node, running)
      for (const [name, { due, armedAt, row }] of running.timers) {
        const at = world.now + due - armedAt
        const { now, steps, trace } = world
        const armed = trace.add(now, steps, rows.arm, node.index, -1, row, name, at)
        running.timers.set(name, world.scheduleTimer(at, running, name, armed))
      }
    }
  }

  #check(process: Process, node: NodeId, incarnation: number): InvariantViolation | undefined {
    if (this.#exploring === undefined || !this.#isChecking) return undefined
    const look = decodedCopy(this.#exploring.look(process))
    const before = this.#looks.get(incarnation)
    const isSame = this.#looks.has(incarnation) && JSON.stringify(look) === JSON.stringify(before)
    const request = this.#request
    const replies = this.#replies.get(node) ?? []
    this.#looks.set(incarnation, look)
    this.#replies.delete(node)
    if (isSame && request === undefined && replies.length === 0) return undefined
    return this.#exploring.judge({ node, look, before, request, replies }, this.#checkerState)
  }
}

function tryFire(world: SimWorld, running: Incarnation, timer: string, passesMs: number): boolean {
  const timerEvent = running.timers.get(timer)
  if (timerEvent === undefined) return false
  running.node.clock.advance(microseconds(passesMs))
  timerEvent.due = world.now
  world.dispatch(timerEvent)
  return true
}

function keyOf(from: NodeId, to: NodeId, number: number): string {
  return `${from}>${to}#${number}`
}

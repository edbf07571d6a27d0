import type { Message, NodeId } from '@lockstep/process'
import { dropReasons, type DropReason } from '@lockstep/process'
import { decodedCopy, EncodingError } from './encoding.ts'
import { microseconds } from './clock.ts'
import type { Lab } from './lab/lab.ts'
import type { NetworkSettings } from './scenario.ts'
import type { Arrival, Endpoint, Link } from './topology.ts'
import { rows, type Trace } from './trace.ts'

/** What the network needs of its world. */
export interface Wires {
  readonly now: number
  readonly steps: number
  /** The row of the event that is being handled. */
  readonly cause: number
  readonly trace: Trace
  arrive(at: number, link: Link, message: Message, row: number): void
}

/** Carries messages along links, with delay, loss, duplication and reordering. */
export class Network {
  readonly #net: NetworkSettings
  readonly #wires: Wires
  /** Whether messages are encoded and decoded on their way. */
  readonly #encodes: boolean
  readonly #delayOf: Lab['delayOf']
  /** Whether the network has stopped losing and doubling messages by chance. */
  calm = false
  /** Gets each message before the network does, and says whether it takes the message over. */
  intercept: ((link: Link, message: Message, row: number) => boolean) | undefined
  /** How many messages were sent, duplicates by the network not counted. */
  sent = 0
  /** Lost and doubled messages by the name of the draw: what a shrinker can force or leave out. */
  readonly accidents: string[] = []

  constructor(net: NetworkSettings, wires: Wires, encodes: boolean, delayOf: Lab['delayOf']) {
    this.#net = net
    this.#wires = wires
    this.#encodes = encodes
    this.#delayOf = delayOf
  }

  send(from: Endpoint, to: NodeId, message: Message): void {
    const wires = this.#wires
    const link = from.links.get(to)
    if (link === undefined) {
      this.#drop(from.index, -1, wires.cause, message, 'unknown-peer')
      return
    }
    const { now, steps, trace, cause } = wires
    const type = message.type
    const row = trace.add(now, steps, rows.send, from.index, link.to.index, cause, type, 0, message)
    this.sent++
    if (this.intercept?.(link, message, row) === true) return
    if (link.from === link.to) {
      wires.arrive(now, link, message, row)
      return
    }
    if (link.cuts > 0) {
      this.#drop(from.index, link.to.index, row, message, 'cut')
      return
    }
    const net = this.#net
    if (link.loss.chance(Math.max(this.calm ? 0 : net.loss, link.extraLoss))) {
      this.accidents.push(`${link.loss.name}#${link.loss.count - 1}`)
      this.#drop(from.index, link.to.index, row, message, 'loss')
      return
    }
    const carried = this.#encodes ? carriedOf(message) : message
    if (carried === undefined) {
      this.#drop(from.index, link.to.index, row, message, 'refused')
      return
    }
    wires.arrive(this.arrival(link), link, carried, row)
    if (link.duplicate.chance(this.calm ? 0 : net.duplicate)) {
      this.accidents.push(`${link.duplicate.name}#${link.duplicate.count - 1}`)
      const again = trace.add(
        now,
        steps,
        rows.duplicate,
        from.index,
        link.to.index,
        row,
        type,
        0,
        message,
      )
      wires.arrive(this.arrival(link), link, carried, again)
    }
  }

  /** A stranger sends a message over a connection of its own, in the name of an endpoint. */
  intrude(stranger: string, from: Endpoint, to: NodeId, message: Message): void {
    const link = from.links.get(to)
    if (link === undefined) return
    const { now, steps, trace, cause } = this.#wires
    const sender = from.index
    const receiver = link.to.index
    const row = trace.add(now, steps, rows.intrude, receiver, sender, cause, stranger, 0)
    const sent = trace.add(now, steps, rows.send, sender, receiver, row, message.type, 0, message)
    // Without a draw, all other messages keep their delays.
    this.#wires.arrive(now + microseconds(this.#net.delayMinMs), link, message, sent)
  }

  /** Hands a message over, unless its way was cut or its receiver is down by now. */
  deliver(arrival: Arrival): void {
    const { link, message, row } = arrival
    if (link.cuts > 0 && !arrival.received)
      this.#drop(link.from.index, link.to.index, row, message, 'cut')
    else if (link.to.reachable) link.to.accept(arrival)
    else this.#drop(link.from.index, link.to.index, row, message, 'receiver-down')
  }

  /** Loses the message that was sent in that row. */
  lose(link: Link, message: Message, row: number): void {
    this.#drop(link.from.index, link.to.index, row, message, 'loss')
  }

  /** When what leaves over a link now arrives. */
  arrival(link: Link): number {
    const net = this.#net
    const share = link.delay.next()
    let delay =
      this.#delayOf?.(link.from.id, link.to.id, share, this.#wires.now / 1000) ??
      net.delayMinMs + net.delaySpreadMs * share
    if (net.tailShare > 0) {
      const drawn = link.tail.next()
      if (drawn < net.tailShare) delay += net.tailMs * (drawn / net.tailShare)
    }
    let at = this.#wires.now + Math.round(delay * 1000) + link.extraDelay
    if (net.fifo && at < link.lastArrival) at = link.lastArrival
    link.lastArrival = at
    return at
  }

  #drop(from: number, to: number, cause: number, message: Message, reason: DropReason): void {
    const { now, steps, trace } = this.#wires
    trace.add(now, steps, rows.drop, from, to, cause, message.type, dropReasons.indexOf(reason))
  }
}

/** The message as it arrives, or `undefined` if no host could send it. */
function carriedOf(message: Message): Message | undefined {
  try {
    return decodedCopy(message)
  } catch (error) {
    if (error instanceof EncodingError) return undefined
    throw error
  }
}

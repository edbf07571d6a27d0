/**
 * A reliable FIFO channel between two servers, over a network that loses, duplicates and reorders messages.
 *
 * ZAB needs this (§3 of the paper, 'prefix property'), and ZooKeeper gets it from TCP. Here packets have
 * sequence numbers: the receiver buffers out-of-order packets, and the sender retransmits unacknowledged
 * ones.
 *
 * Each end has an ID that is never reused, so a packet from an earlier channel or incarnation matches no
 * channel.
 */
import { assert, type Context, type Milliseconds, type NodeId } from '@lockstep/process'
import type { ZabConfig } from './config.ts'
import type { Link, ChannelMessage, Packet } from './messages.ts'

interface InFlightPacket {
  readonly packet: Packet
  readonly number: number
  readonly bytes: number
  readonly firstSentAt: Milliseconds
  sentAt: Milliseconds
}

type Limits = Pick<ZabConfig, 'resendMs' | 'inFlightMax' | 'inFlightBytesMax'>

type Runtime = Pick<Context<ChannelMessage>, 'send' | 'elapsed'>

/** One end of a channel. */
export class Channel {
  readonly peer: NodeId
  /** This end's ID. */
  readonly own: number
  readonly #runtime: Runtime
  readonly #config: Limits
  #peerEnd: number
  /** Whether the other end opened the channel. Its first packets cannot name this end. */
  readonly #isInbound: boolean
  readonly #inFlight: InFlightPacket[] = []
  #inFlightBytes = 0
  #sent = 0
  #received = 0
  readonly #outOfOrder = new Map<number, Packet>()
  #receivedAt: Milliseconds
  #progressAt: Milliseconds

  constructor(
    runtime: Runtime,
    config: Limits,
    peer: NodeId,
    ends: { readonly own: number; readonly theirs: number },
  ) {
    this.peer = peer
    this.own = ends.own
    this.#peerEnd = ends.theirs
    this.#isInbound = ends.theirs !== 0
    this.#runtime = runtime
    this.#config = config
    this.#receivedAt = runtime.elapsed()
    this.#progressAt = this.#receivedAt
  }

  /** The other end's ID; 0 while it is unknown. */
  get theirs(): number {
    return this.#peerEnd
  }

  /** Whether the send window has room for another packet. */
  get hasRoom(): boolean {
    const { inFlightMax, inFlightBytesMax } = this.#config
    return this.#inFlight.length < inFlightMax && this.#inFlightBytes < inFlightBytesMax
  }

  /** Whether the other end has every packet. */
  get isConfirmed(): boolean {
    return this.#inFlight.length === 0
  }

  /** The time since the last message from the other end. */
  get silence(): Milliseconds {
    return this.#runtime.elapsed() - this.#receivedAt
  }

  /** How long the other end may have received nothing: its silence, or the age of the oldest unacknowledged packet. */
  get unheardMs(): Milliseconds {
    const now = this.#runtime.elapsed()
    return Math.max(this.silence, now - (this.#inFlight[0]?.firstSentAt ?? now))
  }

  /** The time since a packet was delivered or acknowledged. */
  get idle(): Milliseconds {
    return this.#runtime.elapsed() - this.#progressAt
  }

  /** Sends a packet. `bytes` is its approximate payload size, if that can be large. */
  send(packet: Packet, bytes = 0): void {
    const sentAt = this.#runtime.elapsed()
    const inFlight = { packet, number: ++this.#sent, bytes, firstSentAt: sentAt, sentAt }
    this.#inFlight.push(inFlight)
    this.#inFlightBytes += bytes
    this.#transmit(inFlight)
  }

  /** Whether a message belongs to this channel. */
  isFor({ from, to }: Link): boolean {
    const knowsThis = to === this.own || (to === 0 && this.#isInbound)
    return knowsThis && (from === this.#peerEnd || this.#peerEnd === 0)
  }

  /** Handles a message of this channel. Returns the packets that can now be delivered in order. */
  receive(message: ChannelMessage): readonly Packet[] {
    const { link } = message
    this.#peerEnd = link.from
    this.#receivedAt = this.#runtime.elapsed()
    this.#onAck(link.received)
    const isDuplicate = link.number <= this.#received
    const isBeyondWindow = link.number > this.#received + this.#config.inFlightMax
    if (message.type === 'Ping' || message.type === 'Closed' || isDuplicate || isBeyondWindow)
      return []
    if (link.number === this.#received + 1) return this.#drainFrom(message)
    this.#outOfOrder.set(link.number, message)
    return []
  }

  /** Retransmits overdue packets, or sends a ping. */
  tick(): void {
    const now = this.#runtime.elapsed()
    const lost = this.#inFlight.filter(({ sentAt }) => now - sentAt >= this.#config.resendMs)
    for (const inFlight of lost) {
      inFlight.sentAt = now
      this.#transmit(inFlight)
    }
    // A first packet must open the channel, so nothing else goes before it.
    if (lost.length === 0 && this.#peerEnd !== 0) {
      this.#runtime.send(this.peer, { type: 'Ping', link: this.#header(0) })
    }
  }

  /** Notifies the other end, so that it need not wait for a timeout. */
  close(): void {
    if (this.#peerEnd === 0) return
    this.#runtime.send(this.peer, { type: 'Closed', link: this.#header(0) })
  }

  /** The next expected packet, and the buffered ones that follow it. */
  #drainFrom(first: Packet): readonly Packet[] {
    const packets: Packet[] = []
    for (
      let next: Packet | undefined = first;
      next !== undefined;
      next = this.#outOfOrder.get(this.#received + 1)
    ) {
      this.#outOfOrder.delete(++this.#received)
      packets.push(next)
    }
    this.#progressAt = this.#receivedAt
    return packets
  }

  #onAck(received: number): void {
    while (this.#inFlight[0] !== undefined && this.#inFlight[0].number <= received) {
      this.#inFlightBytes -= this.#inFlight[0].bytes
      this.#inFlight.shift()
      this.#progressAt = this.#receivedAt
    }
    assert(!this.isConfirmed || this.#inFlightBytes === 0, 'no packet in flight, no byte in flight')
  }

  #transmit({ packet, number }: InFlightPacket): void {
    this.#runtime.send(this.peer, { ...packet, link: this.#header(number) })
  }

  #header(number: number): Link {
    return { from: this.own, to: this.#peerEnd, number, received: this.#received }
  }
}

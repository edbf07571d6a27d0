import type { Message, NodeId } from '@lockstep/process'
import type { Draws, Stream } from './draws.ts'
import type { EventKey } from './heap.ts'
import type { SiteLink } from './scenario.ts'
import type { Sites } from './sites.ts'

/** A message in flight. */
export interface Arrival extends EventKey {
  readonly kind: 'arrival'
  readonly link: Link
  readonly message: Message
  /** The trace row of the send. */
  readonly row: number
  /** Whether a paused receiver has the message already, so that a cut comes too late. */
  received: boolean
}

/** One end of a link: a server or a client. */
export interface Endpoint {
  readonly id: NodeId
  /** Its number in the trace. */
  readonly index: number
  readonly links: Map<NodeId, Link>
  /** Whether a message can reach it now. */
  readonly reachable: boolean
  accept(arrival: Arrival): void
}

/** A one-way link between two endpoints, with its active faults. */
export class Link {
  readonly from: Endpoint
  readonly to: Endpoint
  /** The network between the sites of both ends, if the scenario gives one. */
  readonly between: SiteLink | undefined
  /** The messages that wait for a release; `undefined` unless the link is held. */
  held: Arrival[] | undefined
  /** How many faults cut it at this time. */
  cuts = 0
  /** Incremented when the link is explicitly restored, so that older cuts are not undone twice. */
  generation = 0
  /** Microseconds on top of every delay. */
  extraDelay = 0
  /** Share of the messages lost on top of the network's own. */
  extraLoss = 0
  /** The arrival time of the last message sent. */
  lastArrival = 0
  readonly loss: Stream
  readonly delay: Stream
  readonly tail: Stream
  readonly duplicate: Stream

  constructor(from: Endpoint, to: Endpoint, draws: Draws, between?: SiteLink) {
    this.from = from
    this.to = to
    this.between = between
    const name = `${from.id}>${to.id}`
    this.loss = draws.stream(`loss ${name}`)
    this.delay = draws.stream(`delay ${name}`)
    this.tail = draws.stream(`tail ${name}`)
    this.duplicate = draws.stream(`duplicate ${name}`)
  }
}

/** All endpoints, and the links between them. */
export class Topology {
  readonly #draws: Draws
  readonly #sites: Sites | undefined
  readonly #endpoints: Endpoint[] = []

  constructor(draws: Draws, sites: Sites | undefined) {
    this.#draws = draws
    this.#sites = sites
  }

  /** Links an endpoint with those of the earlier ones that it talks to. */
  join(endpoint: Endpoint, talksTo: (other: Endpoint) => boolean): void {
    for (const other of this.#endpoints) {
      if (!talksTo(other)) continue
      const between = this.#sites?.linkOf(endpoint.id, other.id)
      endpoint.links.set(other.id, new Link(endpoint, other, this.#draws, between))
      other.links.set(endpoint.id, new Link(other, endpoint, this.#draws, between))
    }
    endpoint.links.set(endpoint.id, new Link(endpoint, endpoint, this.#draws))
    this.#endpoints.push(endpoint)
  }

  *links(): Generator<Link> {
    for (const endpoint of this.#endpoints) yield* endpoint.links.values()
  }
}

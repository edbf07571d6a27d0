import type { NodeId } from '@lockstep/process'
import { linkUrls, tryLinkUrl } from './address.ts'

/**
 * Where the peers of a node are found. What the process has learnt counts first, then what the node
 * was given, then what a connected peer says of itself. The last source prevents this:
 *
 * 1. n3 is down while n4 joins, so the log of n3 lacks the address of n4.
 * 2. n4 becomes the leader, and n3 comes back.
 * 3. Only n4 can send the address to n3, but n3 cannot answer n4.
 */
export class PeerAddresses {
  readonly #id: NodeId
  #given = new Map<NodeId, string>()
  /** `undefined` for a process that learns no addresses. Its node believes no peer either. */
  #learnt: ReadonlyMap<NodeId, string> | undefined
  readonly #claimed = new Map<NodeId, string>()

  constructor(id: NodeId) {
    this.#id = id
  }

  /**
   * The address of this node, if its process learns addresses. An initial node has only a given one, and
   * must name it too: a node that does not know it would drop its messages, and bootstrap another cluster.
   */
  get own(): string | undefined {
    return this.#learnt && (this.#learnt.get(this.#id) ?? this.#given.get(this.#id))
  }

  /** Whether the node was given this peer or has learnt of it. A peer's own claim does not count. */
  isMember(peer: NodeId): boolean {
    return this.#given.has(peer) || this.#learnt?.has(peer) === true
  }

  /** The URL of each peer. */
  get urls(): ReadonlyMap<NodeId, string> {
    const urls = new Map<NodeId, string>()
    const sources =
      this.#learnt === undefined ? [this.#given] : [this.#claimed, this.#given, this.#learnt]
    for (const [peer, address] of sources.flatMap((source) => [...source])) {
      const url = tryLinkUrl(address)
      if (url !== undefined && peer !== this.#id) urls.set(peer, url)
    }
    return urls
  }

  /** Throws a `HostError` with code `bad-address`, and changes nothing then. */
  give(addresses: Readonly<Record<NodeId, string>>): void {
    this.#given = linkUrls(addresses)
  }

  /** Returns the peers whose address cannot be dialled. */
  learn(addresses: ReadonlyMap<NodeId, string>): readonly NodeId[] {
    this.#learnt = addresses
    return [...addresses].flatMap(([peer, address]) =>
      tryLinkUrl(address) === undefined ? [peer] : [],
    )
  }

  /** Notes what a peer says of itself; `undefined` when it left. Returns whether this is news. */
  claim(peer: NodeId, address: string | undefined): boolean {
    if (address === undefined) return this.#claimed.delete(peer)
    this.#claimed.set(peer, address)
    return true
  }
}

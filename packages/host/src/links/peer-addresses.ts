import type { NodeId } from '@lockstep/process'
import { linkUrls, tryLinkUrl } from './address.ts'

/**
 * The addresses of a node's peers. In order of precedence: those that the process has learnt, the configured
 * ones, and those that connected peers advertise. The last source prevents this:
 *
 * 1. n3 is down while n4 joins, so the log of n3 lacks the address of n4.
 * 2. n4 becomes the leader, and n3 comes back.
 * 3. Only n4 can send the address to n3, but n3 cannot respond to n4.
 */
export class PeerAddresses {
  readonly #id: NodeId
  #configured = new Map<NodeId, string>()
  /** `undefined` for a process that learns no addresses. Its node then ignores advertised ones too. */
  #learnt: ReadonlyMap<NodeId, string> | undefined
  readonly #advertised = new Map<NodeId, string>()

  constructor(id: NodeId) {
    this.#id = id
  }

  /**
   * The address of this node, if its process learns addresses. An initial node has only a configured one, and
   * must advertise it too: a node that does not know it would drop its messages, and bootstrap another
   * cluster.
   */
  get own(): string | undefined {
    return this.#learnt && (this.#learnt.get(this.#id) ?? this.#configured.get(this.#id))
  }

  /** Whether the peer's address is configured or learnt, and not merely advertised. */
  isMember(peer: NodeId): boolean {
    return this.#configured.has(peer) || this.#learnt?.has(peer) === true
  }

  get urls(): ReadonlyMap<NodeId, string> {
    const urls = new Map<NodeId, string>()
    const sources =
      this.#learnt === undefined
        ? [this.#configured]
        : [this.#advertised, this.#configured, this.#learnt]
    for (const [peer, address] of sources.flatMap((source) => [...source])) {
      const url = tryLinkUrl(address)
      if (url !== undefined && peer !== this.#id) urls.set(peer, url)
    }
    return urls
  }

  /** Throws a `HostError` with code `bad-address`, leaving the addresses unchanged. */
  configure(addresses: Readonly<Record<NodeId, string>>): void {
    this.#configured = linkUrls(addresses)
  }

  /** Returns the peers whose address cannot be dialled. */
  learn(addresses: ReadonlyMap<NodeId, string>): readonly NodeId[] {
    this.#learnt = addresses
    return [...addresses].flatMap(([peer, address]) =>
      tryLinkUrl(address) === undefined ? [peer] : [],
    )
  }

  /** Records the address that a peer advertises; `undefined` on disconnect. Returns whether it may have changed. */
  advertise(peer: NodeId, address: string | undefined): boolean {
    if (address === undefined) return this.#advertised.delete(peer)
    this.#advertised.set(peer, address)
    return true
  }
}

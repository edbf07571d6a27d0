import type { NodeId } from '@lockstep/process'
import type { Connection } from './connection.ts'
import type { Hello } from './wire.ts'

/** The limit on control links, and separately on links from non-member nodes. */
export const reservedLinksMax = 64
/** A member needs one link. The rest allow for those of earlier incarnations, which will time out. */
export const linksPerMemberMax = 4

interface Quota {
  readonly key: string
  readonly linksMax: number
  /** The rejection message for a link over the quota. Without it, the new link evicts the oldest. */
  readonly refusal?: string
}

/**
 * The accepted links of a node. Clients, control links, each member and all other nodes have
 * separate quotas, so none of them can lock another one out.
 */
export class Quotas {
  readonly #clientsMax: number
  readonly #isMember: (id: NodeId) => boolean
  readonly #byKey = new Map<string, Set<Connection>>()
  readonly #admitted = new Map<Connection, { readonly key: string; readonly role: Hello['role'] }>()

  constructor(clientsMax: number, isMember: (id: NodeId) => boolean) {
    this.#clientsMax = clientsMax
    this.#isMember = isMember
  }

  /** The links of peers and clients. */
  get dataLinks(): readonly Connection[] {
    return [...this.#admitted].flatMap(([link, { role }]) => (role === 'control' ? [] : [link]))
  }

  /** Counts a link against its quota, or returns the rejection message if that is exhausted. */
  admit(hello: Hello, connection: Connection): string | undefined {
    const { key, linksMax, refusal } = this.#quotaOf(hello)
    const links = this.#byKey.get(key) ?? new Set()
    if (links.size >= linksMax) {
      if (refusal !== undefined) return refusal
      const [oldest] = links
      oldest?.terminate()
    }
    this.#byKey.set(key, links.add(connection))
    this.#admitted.set(connection, { key, role: hello.role })
    return undefined
  }

  release(connection: Connection): void {
    const key = this.#admitted.get(connection)?.key
    if (key === undefined) return
    this.#admitted.delete(connection)
    const links = this.#byKey.get(key)
    links?.delete(connection)
    if (links?.size === 0) this.#byKey.delete(key)
  }

  #quotaOf(hello: Hello): Quota {
    if (hello.role === 'control') {
      const refusal = `this node accepts at most ${reservedLinksMax} control links. Close those that you no longer use`
      return { key: 'control', linksMax: reservedLinksMax, refusal }
    }
    if (hello.role === 'client') {
      const refusal = `this node accepts at most ${this.#clientsMax} clients. Share one client within a program, close those that you no longer use, or raise the node's option \`linksMax\``
      return { key: 'clients', linksMax: this.#clientsMax, refusal }
    }
    if (this.#isMember(hello.id)) return { key: `member ${hello.id}`, linksMax: linksPerMemberMax }
    const refusal = `this node accepts at most ${reservedLinksMax} links of nodes that are not among its peers`
    return { key: 'other nodes', linksMax: reservedLinksMax, refusal }
  }
}

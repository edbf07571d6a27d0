import type { NodeId } from '@lockstep/process'
import type { OutsideClient, OutsideReport } from './outside-clients.ts'
import type { GatewayAddress, GatewayCard } from './supervision.ts'

/** How outside clients reach a cluster, and which of them do. */
export interface GatewayStatus {
  /** The system whose protocol the nodes speak, such as `ZooKeeper`. */
  readonly protocol: string
  /** The addresses of all nodes, joined by commas. A node that is down gets its address back. */
  readonly endpoints: string
  /** A command that connects a usual client. */
  readonly command: string
  /** How many connections are open. */
  readonly connected: number
  /** The latest clients of each node. */
  readonly clients: readonly (OutsideClient & { readonly node: NodeId })[]
}

const host = '127.0.0.1'

/** What a supervisor knows of the gateways of its nodes. */
export class Gateways {
  readonly #firstPort: number
  readonly #ports = new Map<NodeId, number>()
  readonly #cards = new Map<NodeId, GatewayCard>()
  readonly #reports = new Map<NodeId, OutsideReport>()

  constructor(firstPort: number) {
    this.#firstPort = firstPort
  }

  /** Clients keep their connection string, so a node that restarts asks for the port that it had. */
  addressOf(id: NodeId): GatewayAddress {
    if (this.#firstPort === 0) return { host, port: this.#cards.get(id)?.port ?? 0, mayMove: true }
    const port = this.#ports.get(id) ?? this.#firstPort + this.#ports.size
    this.#ports.set(id, port)
    return { host, port }
  }

  opened(id: NodeId, card: GatewayCard): void {
    this.#cards.set(id, card)
  }

  reported(id: NodeId, report: OutsideReport): void {
    this.#reports.set(id, report)
  }

  /** The process of a node has ended, and its connections with it. */
  ended(id: NodeId): void {
    this.#reports.delete(id)
  }

  statusOf(nodes: readonly NodeId[]): GatewayStatus | undefined {
    const cards = nodes.flatMap((id) => this.#cards.get(id) ?? [])
    if (cards[0] === undefined) return undefined
    const { protocol, command } = cards[0]
    const endpoints = cards.map(({ endpoint }) => endpoint).join(',')
    return {
      protocol,
      endpoints,
      command: command.replace('ENDPOINTS', () => endpoints),
      connected: nodes.reduce((sum, id) => sum + (this.#reports.get(id)?.connected ?? 0), 0),
      clients: nodes.flatMap(
        (node) => this.#reports.get(node)?.clients.map((client) => ({ ...client, node })) ?? [],
      ),
    }
  }
}

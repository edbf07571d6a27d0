import { randomUUID } from 'node:crypto'
import { connectClient, type GatewayNode, type LiveClient } from '@lockstep/host'
import type { Milliseconds } from '@lockstep/process'
import { storeShapes } from '../../../store/shapes.ts'

/** A gateway calls only the leader, so its other links need not stay. */
const idleMs: Milliseconds = 30_000

/** The port over which a gateway reaches the leader. It follows the peers of its node. */
export class OwnPort {
  readonly port: LiveClient
  readonly #host: GatewayNode['host']
  #peers = ''

  constructor({ host, cluster, secret, tls }: Omit<GatewayNode, 'listen'>) {
    this.#host = host
    this.port = connectClient({
      id: `etcd-${randomUUID()}`,
      cluster,
      nodes: {},
      beside: host,
      shapes: storeShapes,
      idleMs,
      tls,
      ...(secret !== undefined && { secret }),
    })
    this.follow()
  }

  /** Takes over the addresses that the node knows now. */
  follow(): void {
    const peers = this.#host.peers()
    const text = JSON.stringify(peers)
    if (text !== this.#peers) this.port.setNodes(peers)
    this.#peers = text
  }
}

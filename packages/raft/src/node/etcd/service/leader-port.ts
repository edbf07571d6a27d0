import { randomUUID } from 'node:crypto'
import { connectClient, type GatewayNode, type LiveClient } from '@lockstep/host'
import type { Milliseconds } from '@lockstep/process'
import { storeShapes } from '../../../store/shapes.ts'

/** A gateway calls only the leader, so its other links need not stay. */
const idleMs: Milliseconds = 30_000

/** The client port through which a gateway reaches the leader. It tracks its node's peers. */
export class LeaderPort {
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
    this.refresh()
  }

  /** Adopts the node's current peer addresses. */
  refresh(): void {
    const peers = this.#host.peers()
    const text = JSON.stringify(peers)
    if (text !== this.#peers) this.port.setNodes(peers)
    this.#peers = text
  }
}

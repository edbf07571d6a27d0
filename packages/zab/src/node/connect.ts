import { randomInt, randomUUID } from 'node:crypto'
import { connectClient, peerRules, type TlsOptions } from '@lockstep/host'
import type { NodeId } from '@lockstep/process'
import { checkOptions, option } from '@lockstep/process/async'
import { inTurn } from '@lockstep/process/replication'
import { TreeClient } from '../tree/client/client.ts'
import { type TreeClientOptions, treeClientRules } from '../tree/client/options.ts'
import { orThrow } from '../tree/client/outcome.ts'
import { treeShapes } from '../tree/shapes.ts'

/** The link to a server that the session has left stays this long. During an election it is soon used again. */
const idleMs = 2000

/** An ensemble's addresses and credentials, and the client's timeouts. */
export interface ConnectTreeOptions extends Omit<TreeClientOptions, 'nodes' | 'secret'> {
  /** The name that the servers got as `cluster`. */
  readonly cluster: string
  /** The WebSocket addresses of the servers, by id. */
  readonly nodes: Readonly<Record<NodeId, string>>
  /** The secret of the cluster, if it has one. */
  readonly secret?: string
  /** The certificates, if the servers use TLS. */
  readonly tls?: TlsOptions | undefined
}

/**
 * Connects to an ensemble and opens a session at a random server. Other servers are dialled only when that
 * one fails. The connections close when the session ends. The client gets an unguessable ID, because servers
 * identify a client by it.
 *
 * @throws {TreeError} if all servers refuse the client, or if none opens a session within `timeoutMs`.
 * @throws {InvalidOptionError} if the options are invalid.
 */
export async function connectTree(given: ConnectTreeOptions): Promise<TreeClient> {
  checkOptions(given, {
    ...treeClientRules,
    cluster: option.required(option.text),
    nodes: peerRules.peers,
    secret: option.text,
    tls: peerRules.tls,
  })
  const { cluster, nodes, secret, tls, ...options } = given
  const port = connectClient({
    id: randomUUID(),
    cluster,
    nodes,
    shapes: treeShapes,
    idleMs,
    tls,
    ...(secret !== undefined && { secret }),
  })
  let client: TreeClient | undefined
  try {
    const first = randomInt(2 ** 32)
    const rotated = Object.keys(nodes).map((_, i, ids) => inTurn(ids, first + i))
    client = new TreeClient(port, { ...options, nodes: rotated, secret: randomUUID() })
    client.ended.addEventListener('abort', () => void port.close())
    orThrow(await client.exists('/'))
    return client
  } catch (error) {
    await port.close()
    await client?.close()
    throw error
  }
}

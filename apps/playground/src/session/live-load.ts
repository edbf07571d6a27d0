import type { NodeId, Recorder } from '@lockstep/process'
import type { Lab } from '@lockstep/sim'
import type { ClusterClient } from '@lockstep/cluster'

/** The client that puts a light background load on a live cluster, to have something to show and check. */
export const loadId: NodeId = 'c1'

/** About an hour of work, at a pace that people can follow. */
const work = { clients: 1, operations: 8_000, thinkMs: 400, timeoutMs: 5_000 }

/** Starts the background workload. It stops with the client, even in mid-operation. */
export function startWorkload(
  lab: Lab,
  client: ClusterClient,
  record: Recorder,
  nodes: readonly NodeId[],
  config: object,
): void {
  const { script } = lab.generate({ ...lab.knobs, ...work }, nodes, () => Math.random(), config)
  const operations = script.map(([, notBefore, op]) => [notBefore, op] as const)
  void client.run(operations, record)
}

import type { LoadGateway } from '@lockstep/cluster'
import { lazyLabs } from './lazy-labs.ts'

/** Gateway loaders by lab name. A gateway lets live nodes serve another system's clients, such as etcd's. */
export const gateways: ReadonlyMap<string, LoadGateway> = new Map(
  lazyLabs.flatMap(({ name, gateway }) => (gateway === undefined ? [] : [[name, gateway]])),
)

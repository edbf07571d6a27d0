/** The gateway of a node, within the node's process. */
import { type Gateway, type GatewayNode, HostError, type OpenGateway } from '@lockstep/host'
import { OptionError } from './option-error.ts'
import { OutsideClients, type OutsideReport } from './outside-clients.ts'
import type { GatewayAddress, GatewayCard } from './supervision.ts'

/** Loads the gateway of a lab. A node without an address for one never loads it. */
export type LoadGateway = () => Promise<Gateway>

const reportEveryMs = 200

/** A gateway that listens, and what the supervisor hears of it. */
export interface NodeGateway {
  readonly card: GatewayCard
  close(): Promise<void>
}

/** Opens a gateway. `onReport` hears of its clients whenever they have changed. */
export async function openGateway(
  gateway: Gateway,
  node: Omit<GatewayNode, 'listen' | 'show'>,
  address: GatewayAddress,
  onReport: ((report: OutsideReport) => void) | undefined,
): Promise<NodeGateway> {
  const clients = new OutsideClients()
  const opened = await listening(gateway, { ...node, show: onReport && clients.show }, address)
  let told = JSON.stringify(clients.report)
  const look = (): void => {
    const { report } = clients
    const text = JSON.stringify(report)
    if (text !== told) onReport?.(report)
    told = text
  }
  const looking = onReport && setInterval(look, reportEveryMs).unref()
  const { protocol, command } = gateway
  return {
    card: { protocol, command, endpoint: opened.endpoint, port: opened.port },
    close: () => {
      clearInterval(looking)
      return opened.close()
    },
  }
}

async function listening(
  gateway: Gateway,
  node: Omit<GatewayNode, 'listen'>,
  { host, port, mayMove = false }: GatewayAddress,
): Promise<OpenGateway> {
  try {
    return await gateway.open({ ...node, listen: { host, port } })
  } catch (error) {
    if (!(error instanceof HostError && error.code === 'port-taken')) throw error
    if (mayMove) return listening(gateway, node, { host, port: 0 })
    const text = `Port ${port} for ${gateway.protocol} clients is taken. Choose another one, or port 0 for any free one.`
    throw new OptionError('gateway', text)
  }
}

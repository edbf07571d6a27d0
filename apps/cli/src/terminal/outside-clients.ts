import type { GatewayStatus } from '@lockstep/cluster'

/** The latest clients of a cluster's gateway, as a table with its heading. */
export function clientRows(status: GatewayStatus): readonly (readonly string[])[] {
  if (status.clients.length === 0) return [[`No outside client yet. Try: ${status.command}`]]
  return [
    ['node', 'client', 'status', 'sessions', 'watches', 'requests', 'last request'],
    ...status.clients.map(({ node, address, isConnected, sessions, watches, asked, requests }) => [
      node,
      address,
      isConnected ? 'connected' : 'left',
      sessions.join(', ') || '-',
      watches.join(', ') || '-',
      String(asked),
      requests[0] === undefined ? '-' : `${requests[0].text} → ${requests[0].outcome ?? '…'}`,
    ]),
  ]
}

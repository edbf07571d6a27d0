import type { StoreView } from '@lockstep/raft'
import type { Command } from 'commander'
import { type NodeReport, requireResponse } from '../terminal/node-states.ts'
import { printJson, printTable } from '../terminal/output.ts'
import { runningCluster } from '../terminal/running-cluster.ts'
import { queryMembers } from './query-members.ts'
import { type KvOptions, kvCommand } from './connection.ts'

type ReportedState = NonNullable<NodeReport<StoreView>['state']>

/** Shows the status of the nodes. */
export function addStatus(kv: Command): void {
  kvCommand(
    kv,
    'status',
    'Shows the status of each node: role, term, positions in the log, keys, memory, disk, its leader, and how far it lags behind the leader.',
    'status',
  ).action(status)
}

async function status(options: KvOptions): Promise<void> {
  const cluster = await runningCluster(options, 'raft')
  const nodes = await queryMembers(cluster, options.timeout)
  requireResponse(nodes)
  const ends = nodes.map(({ state }) => (state?.view.role === 'leader' ? state.view.last : 0))
  const leaderLastIndex = Math.max(0, ...ends)
  if (options.json === true) {
    const shown = nodes.map(({ state, ...node }) => ({
      ...node,
      ...statusOf(state, leaderLastIndex),
    }))
    printJson({ cluster: cluster.name, lab: cluster.lab, nodes: shown })
    return
  }
  const identity = ['node', 'process', 'address', 'role']
  const log = ['commit', 'applied', 'durable', 'last']
  const store = ['keys', 'bytes', 'history', 'log', 'disk', 'leader', 'lag']
  const rows = nodes.map(({ id, pid, url, state }) => [
    id,
    String(pid ?? '-'),
    url,
    ...cells(state, leaderLastIndex),
  ])
  printTable([[...identity, ...log, ...store], ...rows])
}

function statusOf(
  state: ReportedState | undefined,
  leaderLastIndex: number,
): Readonly<Record<string, unknown>> {
  if (state === undefined) return { answers: false }
  const { view, disk } = state
  const { role, term, membership, commit, applied, durable, last, base, snapshot } = view
  const { keys, bytes, sessions, openRequests, leader } = view
  const log = {
    commit,
    applied,
    durable,
    last,
    base,
    snapshot,
    lag: Math.max(0, leaderLastIndex - last),
  }
  const store = { keys, bytes, sessions, openRequests, disk }
  return { answers: true, role, term, membership, leader, ...log, ...store }
}

function cells(state: ReportedState | undefined, leaderLastIndex: number): readonly string[] {
  if (state === undefined) return ['no answer']
  const { view, disk } = state
  const { role, term, membership, commit, applied, durable, last, keys, bytes, leader } = view
  const is = membership === 'voter' ? role : membership
  const diskBytes = disk.logBytes + disk.snapshotBytes
  const numbers = [
    commit,
    applied,
    durable,
    last,
    keys,
    bytes.keys,
    bytes.history,
    bytes.log,
    diskBytes,
  ]
  const lag = Math.max(0, leaderLastIndex - last)
  return [`${is} ${term}`, ...numbers.map(String), leader ?? '-', String(lag)]
}

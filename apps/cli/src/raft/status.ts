import type { NodeId } from '@lockstep/process'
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
    'Shows the status of each node: role, term, positions in the log, keys, memory, disk, its leader, and how far it lags behind the leader. A node that is catching up counts in no quorum yet.',
    'status',
  ).action(status)
}

async function status(options: KvOptions): Promise<void> {
  const cluster = await runningCluster(options, 'raft')
  const nodes = await queryMembers(cluster, options.timeout)
  requireResponse(nodes)
  const newest = newestOf(nodes.flatMap(({ state }) => state?.view ?? []))
  if (options.json === true) {
    const shown = nodes.map(({ state, ...node }) => ({
      ...node,
      ...statusOf(node.id, state, newest),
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
    ...cells(id, state, newest),
  ])
  printTable([[...identity, ...log, ...store], ...rows])
}

/** The view of the leader, or else of the node with the newest log. */
function newestOf(views: readonly StoreView[]): StoreView | undefined {
  const leaders = views.filter(({ role }) => role === 'leader')
  const candidates = leaders.length > 0 ? leaders : views.filter(({ last }) => last > 0)
  return candidates.toSorted((a, b) => b.term - a.term || b.last - a.last)[0]
}

/** A node without a log does not know that it is a member, but the others do. */
function membershipOf(
  id: NodeId,
  view: StoreView,
  newest: StoreView | undefined,
): StoreView['membership'] {
  if (view.hasCaughtUp !== false || newest === undefined) return view.membership
  if ([...newest.voters, ...newest.outgoing].includes(id)) return 'voter'
  return newest.learners.includes(id) ? 'learner' : 'outsider'
}

function lagOf({ last }: StoreView, newest: StoreView | undefined): number {
  return Math.max(0, (newest?.last ?? 0) - last)
}

function statusOf(
  id: NodeId,
  state: ReportedState | undefined,
  newest: StoreView | undefined,
): Readonly<Record<string, unknown>> {
  if (state === undefined) return { answers: false }
  const { view, disk } = state
  const { role, term, commit, applied, durable, last, base, snapshot } = view
  const { keys, bytes, sessions, openRequests, leader, hasCaughtUp, isReady } = view
  const membership = membershipOf(id, view, newest)
  const log = {
    commit,
    applied,
    durable,
    last,
    base,
    snapshot,
    lag: lagOf(view, newest),
  }
  const store = { keys, bytes, sessions, openRequests, disk }
  return { answers: true, role, term, membership, hasCaughtUp, isReady, leader, ...log, ...store }
}

function cells(
  id: NodeId,
  state: ReportedState | undefined,
  newest: StoreView | undefined,
): readonly string[] {
  if (state === undefined) return ['no answer']
  const { view, disk } = state
  const { role, term, commit, applied, durable, last, keys, bytes, leader } = view
  const membership = membershipOf(id, view, newest)
  const isCatchingUp =
    view.hasCaughtUp === false && newest !== undefined && membership !== 'outsider'
  const is = isCatchingUp ? 'catching up' : membership === 'voter' ? role : membership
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
  return [`${is} ${term}`, ...numbers.map(String), leader ?? '-', String(lagOf(view, newest))]
}

import { type ZabView, zxidHex } from '@lockstep/zab'
import { zabLab } from '@lockstep/zab/lab'
import type { Command } from 'commander'
import { type NodeReport, NodeStates, requireResponse } from '../terminal/node-states.ts'
import { printDiagnostic, printJson, printLine, printTable } from '../terminal/output.ts'
import { type RunningCluster, runningCluster } from '../terminal/running-cluster.ts'
import { UsageError } from '../terminal/usage.ts'
import { ensembleCommand, type ZkOptions } from './connection.ts'

/** Shows the status and membership of the servers. */
export function addStatus(zk: Command): void {
  ensembleCommand(
    zk,
    'status',
    'Shows the status of each server: role, epoch, last zxid, positions in the history, disk, its leader, and how far it lags behind the leader.',
    'status',
  ).action(status)
  const member = zk.command('member').description('Shows the voters and observers.')
  ensembleCommand(member, 'list', 'Lists the voters and observers.', 'member list').action(list)
  member
    .command('add', { hidden: true })
    .aliases(['remove', 'promote', 'demote'])
    .allowExcessArguments()
    .allowUnknownOption()
    .action(() => {
      throw new UsageError(
        "The voters of an ensemble are fixed. To change them, restore a backup with other --peers: see 'lockstep zk snapshot restore --help'.",
      )
    })
}

async function queryNodes(
  options: ZkOptions,
): Promise<[RunningCluster, readonly NodeReport<ZabView>[]]> {
  const cluster = await runningCluster(options, 'zk')
  const nodes = await new NodeStates<ZabView>(cluster, options.timeout, 'lastZxid').of(cluster.urls)
  requireResponse(nodes)
  const views = nodes.flatMap(({ id, state }) => (state ? [[id, state.view] as const] : []))
  const why = zabLab.live?.whyUnavailable?.(new Map(views))
  if (why !== undefined) printDiagnostic(why)
  return [cluster, nodes]
}

async function status(options: ZkOptions): Promise<void> {
  const [{ name, lab }, nodes] = await queryNodes(options)
  const ends = nodes.map(({ state }) => (state?.view.standing === 'leading' ? state.view.last : 0))
  const shown = nodes.map(({ state, ...node }) => ({
    ...node,
    ...(state === undefined ? { answers: false } : statusOf(state, Math.max(...ends))),
  }))
  if (options.json === true) return printJson({ cluster: name, lab, nodes: shown })
  const columns = [
    'role',
    'epoch',
    'zxid',
    'committed',
    'applied',
    'disk',
    'leader',
    'lag',
  ] as const
  const rows = shown.map((one) => [
    one.id,
    one.url,
    ...('role' in one ? columns.map((column) => cellOf(one, column)) : ['no answer']),
  ])
  printTable([['node', 'address', ...columns], ...rows])
}

interface ServerStatus
  extends Pick<ZabView, 'isServing' | 'committed' | 'applied' | 'last' | 'leader'> {
  readonly answers: true
  readonly role: ZabView['standing']
  readonly epoch: number
  readonly zxid: string
  readonly disk: number
  readonly lag: number
}

/** A follower counts once it has its leader's history. */
function cellOf(server: ServerStatus, column: keyof ServerStatus): string {
  const isFollower = server.role === 'following' || server.role === 'observing'
  if (column === 'role' && isFollower && !server.isServing) return 'catching up'
  return String(server[column] ?? '-')
}

function statusOf(
  { view, disk }: NonNullable<NodeReport<ZabView>['state']>,
  leaderLastIndex: number,
): ServerStatus {
  const { standing: role, currentEpoch: epoch, isServing, committed, applied, last, leader } = view
  const [ofEpoch = 0, counter = 0] = view.lastZxid.split(':').map(Number)
  return {
    answers: true,
    role,
    isServing,
    epoch,
    zxid: zxidHex({ epoch: ofEpoch, counter }),
    committed,
    applied,
    last,
    disk: disk.logBytes + disk.snapshotBytes,
    leader,
    lag: Math.max(0, leaderLastIndex - last),
  }
}

async function list(options: ZkOptions): Promise<void> {
  const [{ urls }, nodes] = await queryNodes(options)
  const views = nodes.flatMap(({ state }) => state?.view ?? [])
  const voters = views[0]?.voters
  if (voters === undefined)
    return options.json === true ? printJson(null) : printLine('No server answers.')
  const known = [...Object.keys(urls), ...views.flatMap((one) => one.followers.map(({ id }) => id))]
  const observers = [...new Set(known)].filter((id) => !voters.includes(id))
  if (options.json === true) return printJson({ voters, observers })
  const rowsOf = (ids: readonly string[], is: string): string[][] =>
    ids.map((id) => [id, is, urls[id] ?? '-'])
  const rows = [...rowsOf(voters, 'voter'), ...rowsOf(observers, 'observer')]
  printTable([['member', 'is', 'address'], ...rows])
}

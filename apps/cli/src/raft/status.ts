import { connectControl, HostError, type NodeState } from '@lockstep/host'
import type { NodeId } from '@lockstep/process'
import type { StoreView } from '@lockstep/raft'
import type { Command } from 'commander'
import { document, note, say, table } from '../terminal/output.ts'
import { readSecret } from '@lockstep/cluster'
import { exit } from '../terminal/usage.ts'
import { type KvOptions, kvCommand } from './connection.ts'
import { runningCluster } from '../terminal/running-cluster.ts'

interface NodeStatus {
  readonly id: NodeId
  readonly pid: number
  readonly url: string
  /** Absent if the node does not answer, for example because it is paused. */
  readonly state: Seen | undefined
}

/** The state of a node, with the view that a Raft node gives of itself. */
interface Seen extends NodeState {
  readonly view: StoreView
}

/** Shows how the nodes stand. */
export function addStatus(kv: Command): void {
  kvCommand(
    kv,
    'status',
    'Shows the status of each node: role, term, positions in the log, keys, memory, disk, its leader, and how far it lags behind the leader.',
    'status',
  ).action(status)
}

async function status(options: KvOptions): Promise<void> {
  const file = await runningCluster(options, 'raft')
  const secret = await readSecret(options.secretFile)
  const nodes = await Promise.all(
    file.nodes.map(async ({ id, pid, url }): Promise<NodeStatus> => {
      return { id, pid, url, state: await look(url, file.cluster, secret?.text, options.timeout) }
    }),
  )
  const ends = nodes.map(({ state }) => (state?.view.role === 'leader' ? state.view.last : 0))
  const end = Math.max(0, ...ends)
  if (options.json === true) {
    const shown = nodes.map(({ state, ...node }) => ({ ...node, ...figuresOf(state, end) }))
    document({ cluster: file.cluster, lab: file.lab, nodes: shown })
    return
  }
  const place = ['node', 'process', 'address', 'role']
  const log = ['commit', 'applied', 'durable', 'last']
  const store = ['keys', 'bytes', 'history', 'log', 'disk', 'leader', 'lag']
  const rows = nodes.map(({ id, pid, url, state }) => [id, String(pid), url, ...cells(state, end)])
  for (const line of table([[...place, ...log, ...store], ...rows])) say(line)
}

function figuresOf(state: Seen | undefined, end: number): Readonly<Record<string, unknown>> {
  if (state === undefined) return { answers: false }
  const { view, disk } = state
  const { role, term, membership, commit, applied, durable, last, base, snapshot } = view
  const { keys, bytes, sessions, openRequests, leader } = view
  const log = { commit, applied, durable, last, base, snapshot, lag: Math.max(0, end - last) }
  const store = { keys, bytes, sessions, openRequests, disk }
  return { answers: true, role, term, membership, leader, ...log, ...store }
}

function cells(state: Seen | undefined, end: number): readonly string[] {
  if (state === undefined) return ['no answer']
  const { view, disk } = state
  const { role, term, membership, commit, applied, durable, last, keys, bytes, leader } = view
  const is = membership === 'voter' ? role : membership
  const held = disk.logBytes + disk.snapshotBytes
  const numbers = [commit, applied, durable, last, keys, bytes.keys, bytes.history, bytes.log, held]
  const lag = Math.max(0, end - last)
  return [`${is} ${term}`, ...numbers.map(String), leader ?? '-', String(lag)]
}

/**
 * Asks a node for its state. Returns `undefined` if it does not answer in time, for example because
 * it is paused. Reports a refusal.
 */
async function look(
  url: string,
  cluster: string,
  secret: string | undefined,
  timeoutMs: number,
): Promise<Seen | undefined> {
  let overdue: NodeJS.Timeout | undefined
  const late = new Promise<undefined>((done) => {
    overdue = setTimeout(() => done(undefined), Math.min(timeoutMs, 2_000))
  })
  const looked = connectControl(url, cluster, secret).then(async (control) => {
    try {
      return (await control.look()) as Seen
    } finally {
      await control.close()
    }
  })
  try {
    return await Promise.race([looked.catch(unanswered), late])
  } finally {
    clearTimeout(overdue)
  }
}

function unanswered(error: unknown): undefined {
  if (!(error instanceof HostError) || error.code !== 'refused') return
  note(`${error.message}.`)
  process.exitCode = exit.unexpected
}

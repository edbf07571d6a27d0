import type { NodeId, TraceKind } from '@lockstep/process'
import type { Run } from '../../run/run.ts'
import type { Link } from '../../run/states.ts'
import { hasVote } from './leadership.ts'
import type { FaultRow } from './observations.ts'

/** What faults, or their repairs, have done to some participants or links. */
export interface Condition {
  readonly is: FaultKind | ChangeKind
  /** The participants. For links, their ends. */
  readonly nodes: readonly NodeId[]
  /** When it last changed, in microseconds. */
  readonly since: number
}

type LinkKind = 'cut-link' | 'held-link' | 'slow-link' | 'lossy-link'
type FaultKind = LinkKind | 'down' | 'paused' | 'isolated' | 'cut-off' | 'slow-disk' | 'throttled'
type ChangeKind =
  | 'restarted'
  | 'wiped'
  | 'resumed'
  | 'healed'
  | 'fast'
  | 'clock-ahead'
  | 'clock-behind'
  | 'clock-true'
  | 'clock-drifts'
  | 'joining'
  | 'joined'
  | 'removed'

export function isOfLinks(kind: Condition['is']): kind is LinkKind {
  return kind.endsWith('-link')
}

/** The faults that are in force after a row, the latest first. `faults` are the rows up to there. */
export function faultsInForce(
  run: Run,
  row: number,
  faults: readonly FaultRow[],
): readonly Condition[] {
  const { statuses, stalls, throttles } = run.states
  const servers = run.nodesAt(row)
  const all = [...servers, ...run.header.clients]
  const condition = (is: FaultKind, kind: TraceKind, nodes: readonly NodeId[]): Condition => {
    const latest = faults.findLast(
      (one) => one.kind === kind && !one.isRepair && nodes.includes(one.node),
    )
    return { is, nodes, since: latest?.at ?? 0 }
  }
  const having = (has: (id: NodeId) => unknown): readonly NodeId[] => all.filter(has)
  const cutOff = cutOffServers(run, row)
  const isolated = cutOff.filter((id) => isIsolated(run, id, row))
  const ends = (field: keyof Link): readonly NodeId[] => endsOfLinks(run, row, field, cutOff)
  const down = having((id) => statuses.after(id, row) === 'down')
  const paused = having((id) => statuses.after(id, row) === 'paused')
  const stalled = having((id) => stalls.after(id, row))
  const throttled = having((id) => throttles.after(id, row))
  const partitioned = cutOff.filter((id) => !isolated.includes(id))
  return [
    condition('down', 'crash', down),
    condition('paused', 'pause', paused),
    condition('isolated', 'cut', isolated),
    condition('cut-off', 'cut', partitioned),
    condition('cut-link', 'cut', ends('cut')),
    condition('held-link', 'hold', ends('held')),
    condition('slow-link', 'slow', ends('slow')),
    condition('lossy-link', 'lose', ends('lose')),
    condition('slow-disk', 'stall', stalled),
    condition('throttled', 'throttle', throttled),
  ]
    .filter(({ nodes }) => nodes.length > 0)
    .sort((a, b) => b.since - a.since)
}

/** What the last fault row did, unless that is a fault which is now in force. */
export function lastChange(
  run: Run,
  row: number,
  faults: readonly FaultRow[],
): Condition | undefined {
  const last = faults.at(-1)
  const is = last && changeOf(run, row, last, faults)
  if (last === undefined || is === undefined) return undefined
  const alike = faults.filter((one) => one.at === last.at && changeOf(run, row, one, faults) === is)
  return { is, nodes: [...new Set(alike.map(({ node }) => node))], since: last.at }
}

function changeOf(
  run: Run,
  row: number,
  fault: FaultRow,
  faults: readonly FaultRow[],
): ChangeKind | undefined {
  const { kind, node, value, isRepair } = fault
  if (kind === 'crash')
    return run.isClient(node) || run.nodesAt(row).includes(node) ? undefined : 'removed'
  if (kind === 'clock' && value === 0) return isRepair ? 'clock-true' : 'clock-drifts'
  if (kind === 'clock') return value > 0 ? 'clock-ahead' : 'clock-behind'
  if (!isRepair) return undefined
  if (kind === 'resume') return 'resumed'
  if (kind === 'stall' || kind === 'throttle') return 'fast'
  if (kind !== 'start') return 'healed'
  if (faults.some((one) => one.kind === 'crash' && one.node === node))
    return value === 1 && !run.isClient(node) ? 'wiped' : 'restarted'
  return (run.summaries.after(node, row)?.shape ?? 'small-circle') === 'small-circle'
    ? 'joining'
    : 'joined'
}

/** A partition leaves the clients' links alone, and an isolation cuts them too. */
function isIsolated(run: Run, id: NodeId, row: number): boolean {
  const { clients } = run.header
  return clients.some((client) => run.states.link(client, id, row).cut)
}

/** The servers outside of the group that links still connect and that has the most voters. */
function cutOffServers(run: Run, row: number): readonly NodeId[] {
  const servers = run.nodesAt(row)
  const isCut = (from: NodeId, to: NodeId): boolean => run.states.link(from, to, row).cut
  const groupOf = (first: NodeId): ReadonlySet<NodeId> => {
    const group = new Set([first])
    for (const member of group)
      for (const other of servers)
        if (!isCut(member, other) || !isCut(other, member)) group.add(other)
    return group
  }
  const votersIn = (group: ReadonlySet<NodeId>): number =>
    [...group].filter((id) => hasVote(run.summaries.after(id, row))).length
  const [largest] = servers
    .filter((id) => !isIsolated(run, id, row))
    .map(groupOf)
    .sort((a, b) => votersIn(b) - votersIn(a) || b.size - a.size)
  return servers.filter((id) => largest?.has(id) !== true)
}

/** The participants at either end of a faulty link. The cut links of `cutOff` are told with these servers. */
function endsOfLinks(
  run: Run,
  row: number,
  field: keyof Link,
  cutOff: readonly NodeId[],
): readonly NodeId[] {
  const present = [...run.nodesAt(row), ...run.header.clients]
  const ends = [...run.states.links.all].flatMap(([key, changes]) => {
    const pair = key.split('>')
    const isTold = field === 'cut' && pair.some((id) => cutOff.includes(id))
    return changes.after(row)?.[field] && !isTold ? pair : []
  })
  return present.filter((id) => ends.includes(id))
}

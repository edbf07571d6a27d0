import type { NodeId } from '@lockstep/process'
import { majority } from '@lockstep/process/replication'
import type { Summary } from '@lockstep/sim'
import { clusterOf } from '@lockstep/sim/internal'
import type { Run } from '../../run/run.ts'

/** Who leads a cluster that elects its leader. */
export type Leadership = {
  readonly members: readonly NodeId[]
  /** A node that calls itself leader, although it has no quorum or has been replaced. */
  readonly stale: NodeId | undefined
} & (
  | { readonly is: 'led'; readonly leader: NodeId }
  | { readonly is: 'leaderless' }
  | { readonly is: 'no-quorum'; readonly down: number; readonly voters: number }
)

/** The groups of servers that elect a leader, such as the members of ZooKeeper below a lock. */
export function clustersAt(
  run: Run,
  row: number,
  elected: readonly NodeId[],
): readonly (readonly NodeId[])[] {
  const servers = run.nodesAt(row)
  const members = servers.filter((id) => {
    const summary = run.summaries.after(id, row)
    return summary?.log !== undefined || isLeading(summary) || elected.includes(id)
  })
  const names = [...new Set(members.map(clusterOf))].filter((name) => name !== '')
  return names.map((name) => servers.filter((id) => clusterOf(id) === name))
}

/** The leadership of a cluster after a row, by the nodes' own state and the links between them. */
export function leadershipAt(run: Run, row: number, members: readonly NodeId[]): Leadership {
  const summaryOf = (id: NodeId): Summary | undefined => run.summaries.after(id, row)
  const voters = members.filter((id) => hasVote(summaryOf(id)))
  const up = members.filter((id) => run.statusAt(id, row) === 'up')
  const carries = (from: NodeId, to: NodeId): boolean => {
    const { cut, held, lose } = run.states.link(from, to, row)
    return !cut && !held && lose < 1
  }
  const reachedBy = (id: NodeId): readonly NodeId[] =>
    up.filter((other) => voters.includes(other) && carries(id, other) && carries(other, id))
  const isQuorum = (nodes: readonly NodeId[]): boolean => nodes.length >= majority(voters.length)
  const epochOf = (id: NodeId): number => summaryOf(id)?.epoch ?? 0
  const claimants = up
    .filter((id) => isLeading(summaryOf(id)))
    .sort((a, b) => epochOf(b) - epochOf(a))
  const leader = claimants.find((id) =>
    isQuorum(reachedBy(id).filter((other) => epochOf(other) <= epochOf(id))),
  )
  const stale = claimants.find((id) => id !== leader)
  if (leader !== undefined) return { is: 'led', leader, members, stale }
  if (voters.length === 0 || up.map(reachedBy).some(isQuorum))
    return { is: 'leaderless', members, stale }
  const down = voters.filter((id) => run.statusAt(id, row) === 'down').length
  return { is: 'no-quorum', down, voters: voters.length, members, stale }
}

/** The Redis servers that call themselves master and have a peer. */
export function mastersAt(run: Run, row: number): readonly NodeId[] {
  return run.nodesAt(row).filter((id) => hasRole(run.summaries.after(id, row), 'master'))
}

/** Why no replica has replaced a Redis master that is away. */
export type MissingMaster = 'masterless' | 'no-replica' | 'no-sentinels'

export function missingMasterAt(
  run: Run,
  row: number,
  away: readonly NodeId[],
): MissingMaster | undefined {
  const isAway = (id: NodeId): boolean => away.includes(id)
  const masters = mastersAt(run, row)
  if (masters.length === 0 || !masters.every(isAway)) return undefined
  const having = (has: (summary: Summary | undefined) => boolean): readonly NodeId[] =>
    run.nodesAt(row).filter((id) => has(run.summaries.after(id, row)))
  if (having((one) => hasRole(one, 'replica')).every(isAway)) return 'no-replica'
  const sentinels = having((one) => one?.role === 'Sentinel')
  const present = sentinels.filter((id) => !isAway(id)).length
  return sentinels.length > 0 && present < majority(sentinels.length)
    ? 'no-sentinels'
    : 'masterless'
}

function isLeading(summary: Summary | undefined): boolean {
  return (
    summary?.shape === 'double-ring' || (summary?.isLeader === true && !hasRole(summary, 'master'))
  )
}

/** A composed lab puts the name of an area before its facts. */
function hasRole(summary: Summary | undefined, role: 'master' | 'replica'): boolean {
  return summary?.noteFact?.say.endsWith(`note-${role}`) === true
}

/** Observers and learners have none. A voter that catches up after losing its disk still counts towards the quorum. */
export function hasVote(summary: Summary | undefined): boolean {
  return summary?.shape !== 'small-circle' || summary.role === 'catching up'
}

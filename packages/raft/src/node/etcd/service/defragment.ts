import type { HostedNode } from '@lockstep/host'
import { StatusError } from '../wire/status.ts'
import type { Member } from './member.ts'

/** The running defragmentation of each node, and the one that follows it. */
const rounds = new WeakMap<HostedNode, { running: Promise<boolean>; next?: Promise<boolean> }>()

/**
 * Defragment gives the disk space of compacted revisions back: this member replaces its log by a snapshot. It
 * responds once the old files are gone. Unlike etcd, the member keeps serving meanwhile.
 */
export async function defragment(
  host: HostedNode,
  member: Pick<Member, 'node' | 'header'>,
): Promise<object> {
  if (await joinRound(host, member.node)) return { header: member.header() }
  throw new StatusError('unavailable', 'lockstep: the member stopped before it had freed the space')
}

/** A running snapshot may be older than this call. So all calls that arrive meanwhile share the next one. */
function joinRound(host: HostedNode, node: Member['node']): Promise<boolean> {
  const round = rounds.get(host)
  if (round !== undefined) return (round.next ??= round.running.then(() => joinRound(host, node)))
  host.step(() => node.raft.defragment())
  const running = Promise.resolve(host.reclaim?.() ?? false).finally(() => rounds.delete(host))
  rounds.set(host, { running })
  return running
}

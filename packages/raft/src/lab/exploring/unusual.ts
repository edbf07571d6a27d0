/**
 * The situations from which random runs search on. Correct code reaches the first two at a failover, and the others
 * hardly ever: they are the steps of the safety argument (§5.4.3), so harm is then only a few rounds away.
 */
import type { NodeId } from '@lockstep/process'
import { hasQuorum } from '@lockstep/process/replication'
import { type RaftLook, termAt } from './look.ts'

export function unusual(looks: ReadonlyMap<NodeId, RaftLook>): readonly string[] {
  const all = [...looks.values()]
  const leaders = all.filter(({ role }) => role === 'leader')
  const newest = all.reduce((a, b) => (b.commit > a.commit ? b : a))
  const holdsFor =
    (test: (look: RaftLook) => boolean) =>
    (id: NodeId): boolean => {
      const look = looks.get(id)
      return look !== undefined && test(look)
    }
  // A node that has lost its disk may have had any entry.
  const stores =
    (owner: RaftLook, index: number) =>
    (look: RaftLook): boolean =>
      !look.hasCaughtUp || (look.durable >= index && agree(look, owner, index))
  const canWin = (look: RaftLook): boolean =>
    look.hasCaughtUp &&
    hasQuorum(
      newest.groups,
      holdsFor((voter) => voter.hasCaughtUp && isUpToDate(look, voter)),
    )
  const isChanging = newest.entries.some(
    ({ index, command }) => index > newest.commit && command.type === 'configure',
  )
  const situations = {
    'a deposed leader is behind': leaders.some(
      ({ commit, term }) => commit < newest.commit && term < newest.term,
    ),
    'logs conflict above the commit index': all.some((a) =>
      all.some(
        (b) =>
          Math.min(lastOf(a), lastOf(b)) > newest.commit &&
          !agree(a, b, Math.min(lastOf(a), lastOf(b))),
      ),
    ),
    'a match index is too high': leaders.some((leader) =>
      leader.matches.some(([id, match]) =>
        holdsFor((look) => look.term <= leader.term && !stores(leader, match)(look))(id),
      ),
    ),
    'no majority stores a commit':
      newest.commit > 0 &&
      !isChanging &&
      !hasQuorum(newest.groups, holdsFor(stores(newest, newest.commit))),
    'a node without a commit can win': all.some(
      (look) => !agree(look, newest, newest.commit) && canWin(look),
    ),
  }
  return Object.entries(situations).flatMap(([name, isSo]) => (isSo ? name : []))
}

function lastOf({ base, entries }: RaftLook): number {
  return base + entries.length
}

/** Whether both have the same entry there. One that was compacted is taken to be the same. */
function agree(a: RaftLook, b: RaftLook, index: number): boolean {
  if (index > Math.min(lastOf(a), lastOf(b))) return false
  return index < Math.max(a.base, b.base) || termAt(a, index) === termAt(b, index)
}

function isUpToDate(candidate: RaftLook, voter: RaftLook): boolean {
  const lastTermOf = (look: RaftLook): number => termAt(look, lastOf(look)) ?? 0
  return (lastTermOf(candidate) - lastTermOf(voter) || lastOf(candidate) - lastOf(voter)) >= 0
}

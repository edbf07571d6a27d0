import { hasQuorum } from '@lockstep/process/replication'
import { paper, type Rules } from '../core/rules.ts'

/**
 * The rules of a cluster whose first leader needs only a majority, as in the paper. Lessons use them,
 * because their first election must look like every other one.
 *
 * A real cluster is founded by all of its nodes. Otherwise a majority that lost its disks would found a
 * second cluster, and no node could tell the two apart.
 */
export const foundedByMajority: Rules = {
  ...paper,
  isElected: (groups, disks) =>
    hasQuorum(groups, (id) => (disks.get(id) ?? 'blank') !== 'blank') ||
    paper.isElected(groups, disks),
  isSameCluster: () => true,
}

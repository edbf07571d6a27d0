import type { NodeId } from '../context.ts'

/** Groups of voters whose majorities must all agree: one, or two while the voters change. */
export type Groups = readonly (readonly NodeId[])[]

/** How many of `size` nodes make a majority. Any two majorities share a node. */
export function majority(size: number): number {
  return Math.floor(size / 2) + 1
}

/**
 * The highest index, round or instant that a majority has reached: the `majority(n)`-th largest of
 * `matches`. Of 7, 5 and 3 that is 5.
 *
 * Sorts `matches` in place, by insertion, because clusters are small and mostly in order.
 */
export function majorityIndex<Index extends number>(matches: Index[]): Index {
  for (let i = 1; i < matches.length; i++) {
    const match = matches[i] as Index
    let at = i
    while (at > 0 && (matches[at - 1] as Index) < match) {
      matches[at] = matches[at - 1] as Index
      at--
    }
    matches[at] = match
  }
  return matches[majority(matches.length) - 1] as Index
}

/**
 * The highest index, round or instant that a majority of every group has reached; `none` without
 * any group, since then nobody can agree.
 */
export function quorumIndex<Index extends number>(
  groups: Groups,
  reached: (voter: NodeId) => Index,
  none: Index,
): Index {
  let least: Index | undefined
  for (const group of groups) {
    const index = majorityIndex(group.map(reached))
    if (least === undefined || index < least) least = index
  }
  return least ?? none
}

/** Whether `has` holds for a majority of every group; `false` without any group. */
export function hasQuorum(groups: Groups, has: (voter: NodeId) => boolean): boolean {
  return groups.length > 0 && groups.every((group) => isMajorityOf(group, has))
}

function isMajorityOf(group: readonly NodeId[], has: (voter: NodeId) => boolean): boolean {
  return group.filter(has).length >= majority(group.length)
}

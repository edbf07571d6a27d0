import type { NodeId } from '@lockstep/process'
import type { Moment } from '../playback/player.ts'
import type { Run } from '../run/run.ts'
import { linkKey } from '../run/states.ts'
import { texts } from '../texts.ts'

/** A link as the ring draws it. One line serves both directions, unless their faults differ. */
export interface ShownLink {
  readonly from: NodeId
  readonly to: NodeId
  readonly cut?: 'both' | 'one-way' | undefined
  readonly isHeld?: boolean
  /** How slow or lossy it is. */
  readonly note?: string
  readonly isHighlighted?: boolean
}

/** A link is drawn for this long after its last message, which outlasts the usual heartbeat intervals. */
const idleUsMax = 600_000

/**
 * The links between some participants that have a fault or carry messages. A divider stands for those between its
 * `groups`. `highlighted` has the keys of the links that a lesson speaks of.
 */
export function linksAt(
  run: Run,
  { at, row }: Moment,
  ids: readonly NodeId[],
  groups: readonly (readonly NodeId[])[],
  highlighted: readonly string[],
): readonly ShownLink[] {
  const used = new Set<string>()
  run.flights.between(run.rowAt(at - idleUsMax), row + 1, ({ from, to }) =>
    used.add(linkKey(from, to)),
  )
  const groupOf = (id: NodeId): number => groups.findIndex((group) => group.includes(id))
  return ids.flatMap((from, i) =>
    ids.flatMap((to, j): ShownLink[] => {
      const { cut, held, slow, lose } = run.states.link(from, to, row)
      const isCutBack = run.states.link(to, from, row).cut
      const keys = [linkKey(from, to), linkKey(to, from)]
      const isHighlighted = highlighted.includes(linkKey(from, to))
      const isDivided = cut && isCutBack && groupOf(from) !== groupOf(to)
      if (i === j || isDivided || (run.isClient(from) && run.isClient(to))) return []
      const link = { from, to, isHighlighted }
      if (cut)
        return isCutBack && j < i && !isHighlighted
          ? []
          : [{ ...link, cut: isCutBack ? 'both' : 'one-way' }]
      const notes = [slow > 0 && texts.stage.slow(slow), lose > 0 && texts.stage.lossy(lose)]
      const note = notes.filter(Boolean).join(' · ')
      if (held || note !== '' || isHighlighted) return [{ ...link, isHeld: held, note }]
      const areUp = [from, to].every((id) => run.statusAt(id, row) !== 'down')
      return i < j && areUp && !isCutBack && keys.some((key) => used.has(key)) ? [link] : []
    }),
  )
}

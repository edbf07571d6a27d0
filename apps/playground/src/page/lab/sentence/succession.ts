import type { NodeId } from '@lockstep/process'
import type { Run } from '../../run/run.ts'
import { type Leadership, leadershipAt, mastersAt } from './leadership.ts'
import type { FaultRow, Succession } from './observations.ts'

/** The present leader or master, and how it came to be that. */
export interface Successor {
  readonly node: NodeId
  /** The microseconds that it took, if it has followed the last action. */
  readonly after: number | undefined
  /** Whether it has led since well before the last action. */
  readonly isUnchanged: boolean
}

/** What has happened up to a row. `away` are the servers that are down, paused or cut off. */
interface Past {
  readonly row: number
  readonly faults: readonly FaultRow[]
  readonly successions: readonly Succession[]
  readonly away: readonly NodeId[]
}

/** A leader that stops gracefully has handed over just before. */
const handOverUs = 1_000_000

export function electedLeader(
  run: Run,
  { faults, successions }: Past,
  { leader, members }: Leadership & { readonly is: 'led' },
): Successor | undefined {
  const elected = successions.findLast(({ node }) => node === leader)
  if (elected === undefined) return undefined
  const stateAt = (at: number): Leadership['is'] => leadershipAt(run, run.rowAt(at), members).is
  const last = faults.at(-1)
  if (last === undefined || last.isRestated || elected.at <= last.at) {
    // A live run may have forgotten the state at the action.
    const hasLed = last !== undefined && (last.at <= run.start || stateAt(last.at) === 'led')
    return {
      node: leader,
      after: undefined,
      isUnchanged: hasLed && elected.at + handOverUs <= last.at,
    }
  }
  // An action during an election has not caused it.
  let from = last.at
  for (const { at } of faults.toReversed()) {
    if (at === from) continue
    if (at <= run.start || stateAt(from - 1) !== 'leaderless' || stateAt(at) === 'led') break
    from = at
  }
  return { node: leader, after: elected.at - from, isUnchanged: false }
}

/** The promoted replica, as long as it is the only master that runs. */
export function promotedMaster(
  run: Run,
  { row, faults, successions, away }: Past,
): Successor | undefined {
  const promoted = successions.findLast(({ role }) => role === 'master')
  const masters = mastersAt(run, row)
  const [master, ...others] = masters.filter((id) => !away.includes(id))
  if (promoted === undefined || promoted.node !== master || others.length > 0) return undefined
  const last = faults.at(-1)
  const cause = faults.findLast(({ node, isRepair }) => isRepair || masters.includes(node)) ?? last
  const isTimed = cause?.isRestated === false && promoted.at > (last?.at ?? 0)
  return { node: master, after: isTimed ? promoted.at - cause.at : undefined, isUnchanged: false }
}

import type { NodeId } from '@lockstep/process'
import { finalReaderId } from '@lockstep/sim'
import { operatorId } from '@lockstep/sim/internal'
import type { Run } from './run.ts'

/**
 * The clients that the cluster view shows after a row. One that never acts is left out. The final reader appears in
 * the final phase, and the operator with the first change of the members.
 */
export function clientsAt(run: Run, row: number): readonly NodeId[] {
  return run.header.clients.filter((id) => {
    if (id === finalReaderId)
      return ['final', 'end'].includes(run.states.phases.after('phase', row) ?? '')
    if (run.header.world === 'live') return true
    // A client that a fault stops before it acts must stay in reach.
    if (run.states.statuses.all.has(id) && id !== operatorId) return true
    const first = run.active.get(id)
    return first !== undefined && (id !== operatorId || first <= row)
  })
}

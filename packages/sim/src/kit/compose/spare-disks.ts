import type { NodeId } from '@lockstep/process'
import type { Lab } from '../../lab/lab.ts'
import type { ResolvedScenario } from '../../scenario.ts'
import { type Architecture, membersOf } from './architecture.ts'

type DiskRules<Config, Op> = Pick<Lab<Config, Op>, 'losableDisks' | 'areSpare'>

/** A group with `spareDisks` decides about its own disks, and the composed lab about all others. */
export function spareDisks<Config, Op>(
  own: DiskRules<Config, Op>,
  architectureOf: (scenario?: ResolvedScenario<Config, Op>) => Architecture,
): Required<DiskRules<Config, Op>> {
  return {
    losableDisks: (scenario) => {
      const spare = architectureOf(scenario).groups.filter((group) => (group.spareDisks ?? 0) > 0)
      return [...new Set([...spare.flatMap(membersOf), ...(own.losableDisks?.(scenario) ?? [])])]
    },
    areSpare: (disks, views, down, scenario) => {
      const architecture = architectureOf(scenario)
      const lost = [...disks]
      const group = architecture.groupOf(lost.at(-1))
      if (group?.spareDisks !== undefined)
        return lost.filter((id) => architecture.groupOf(id) === group).length <= group.spareDisks
      const isOwn = (id: NodeId): boolean => architecture.groupOf(id)?.spareDisks === undefined
      return own.areSpare?.(new Set(lost.filter(isOwn)), views, down, scenario) ?? true
    },
  }
}

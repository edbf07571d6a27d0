import type { Lab } from '../../lab/lab.ts'
import type { ResolvedScenario } from '../../scenario.ts'
import { defineLab, type LabDefinition } from '../define-lab.ts'
import type { Group } from './group.ts'

/** The argument of `composeLab`: that of `defineLab`, with groups in place of servers. */
export type Composition<Config, Op, Value> = Omit<
  LabDefinition<Config, Op, Value>,
  'build' | 'servers'
> & {
  /** The labs that its groups can name. */
  readonly labs: readonly Lab[]
  groups(scenario: ResolvedScenario<Config, Op>): readonly Group[]
}

/** Creates a lab from groups of servers, each with its own views, invariants and words. */
export function composeLab<Config extends object, Op, Value>({
  labs: _labs,
  groups,
  ...definition
}: Composition<Config, Op, Value>): Lab<Config, Op, Value> {
  const servers = (scenario: ResolvedScenario<Config, Op>): Group['servers'] =>
    groups(scenario).flatMap((group) => group.servers)
  return {
    ...defineLab({ ...definition, servers } as LabDefinition<Config, Op, Value>),
    groups: (scenario) =>
      groups(scenario).map(({ name, title, note, calls, pictures, lesson, servers: own }) => ({
        name,
        title,
        members: own.map(({ id }) => id),
        ...(note && { note }),
        ...(calls && { calls }),
        ...(pictures && { pictures }),
        ...(lesson && { lesson }),
      })),
  }
}

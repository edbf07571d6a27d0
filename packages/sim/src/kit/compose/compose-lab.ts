import type { Shapes } from '@lockstep/process'
import type { Lab } from '../../lab/lab.ts'
import { Speaker } from '../../lab/speaker.ts'
import type { ResolvedScenario } from '../../scenario.ts'
import { writeOut } from '../../write-out.ts'
import { defineLab, type LabDefinition, type LabWithoutServers } from '../define-lab.ts'
import { Architecture, within } from './architecture.ts'
import { eventViews } from './event-views.ts'
import type { Group } from './group.ts'
import { composedInvariants } from './invariants.ts'
import { Lender, type SourceLab } from './lender.ts'
import { serverViews } from './server-views.ts'
import { spareDisks } from './spare-disks.ts'
import { composedWords } from './words.ts'

/** The argument of `composeLab`: that of `defineLab`, with groups in place of servers. */
export type Composition<Config = object, Op = unknown, Value = unknown> = LabWithoutServers<
  Config,
  Op,
  Value
> & {
  /** The labs that its groups can name. */
  readonly labs: readonly SourceLab[]
  readonly groups: (scenario: ResolvedScenario<Config, Op>) => readonly Group[]
}

/** The live host's encoder takes no more. */
const shapesMax = 32

/**
 * Creates a lab from groups of servers, each with its own views, invariants and words.
 *
 * The definition's `views` describe the clients and the groups without a `lab`. Its `role` and `invariants` see
 * all servers. The marks, flaws and strangers of `labs` are not taken over.
 *
 * @throws {RangeError} for a scenario in which a name or an id occurs twice, or a group names an unknown group
 * or lab.
 */
export function composeLab<Config extends object = object, Op = unknown, Value = unknown>(
  composition: Composition<Config, Op, Value>,
): Lab<Config, Op, Value> {
  type Resolved = ResolvedScenario<Config, Op>
  const { labs, groups, ...definition } = composition
  const lenders = new Map(labs.map((lab) => [lab.name, new Lender(lab)]))
  const known = new WeakMap<Resolved, Architecture>()
  const architectureOf = (scenario: Resolved = defaults): Architecture => {
    const architecture = known.get(scenario) ?? new Architecture(groups(scenario), lenders)
    known.set(scenario, architecture)
    return architecture
  }
  const servers = (scenario: Resolved) => architectureOf(scenario).servers
  const own = defineLab({ ...definition, servers } as unknown as LabDefinition<Config, Op, Value>)
  const noWork = { script: [], timeoutMs: own.scenario.work.timeoutMs }
  const defaults = writeOut(own, { ...own.scenario, work: noWork, faults: [] })
  const words = composedWords(own.words, [...lenders.values()])
  const english = new Speaker({ sentences: words.en.sentences ?? {} })
  const views = { ...own.views, ...serverViews(own.views, lenders) }
  const forScenario: NonNullable<typeof own.forScenario> = (scenario) => {
    const architecture = architectureOf(scenario)
    const { led } = architecture
    return {
      views: { ...views, ...eventViews(own.views, composition.views ?? {}, architecture, english) },
      roles: [...new Set([...own.roles, ...led.keys()])],
      role: (name, seen) => {
        const group = led.get(name)
        return group === undefined ? own.role(name, seen) : group.leader?.(within(group, seen))
      },
    }
  }
  return {
    ...own,
    ...forScenario(defaults),
    ...spareDisks(own, architectureOf),
    forScenario,
    words,
    shapes: mergedShapes([own, ...labs]),
    groups: (scenario) => architectureOf(scenario).outlines,
    invariants: (scenario) =>
      composedInvariants(architectureOf(scenario), own.invariants(scenario)),
  }
}

/** Each lab lists its most frequent shapes first, so the labs take turns. */
function mergedShapes(labs: readonly Pick<Lab, 'shapes'>[]): Shapes {
  const ranked = labs
    .flatMap(({ shapes = [] }) => shapes.map((keys, rank) => ({ keys, rank })))
    .toSorted((a, b) => a.rank - b.rank)
  return [...new Map(ranked.map(({ keys }) => [keys.join(), keys])).values()].slice(0, shapesMax)
}

import type { NodeId, Process } from '@lockstep/process'
import type { InvariantViolation } from '../../lab/invariant-violation.ts'
import type { Invariants } from '../../lab/lab.ts'
import { noInvariants } from '../../lab/no-invariants.ts'
import { type Architecture, within } from './architecture.ts'
import type { Group } from './group.ts'

type Servers = ReadonlyMap<NodeId, Process | undefined>

/** Shows each group's invariants its own servers, and the composed lab's invariants all of them. */
export function composedInvariants(architecture: Architecture, own: Invariants): Invariants {
  const checked = new Map<Group | undefined, Invariants>()
  for (const group of architecture.groups)
    if (group.invariants !== undefined) checked.set(group, group.invariants())
  if (checked.size === 0) return own
  const of = (id: NodeId): Invariants => checked.get(architecture.groupOf(id)) ?? noInvariants
  const worded = (group: Group | undefined, violation: InvariantViolation | undefined) =>
    violation && (architecture.lenderOf(group)?.qualified(violation) ?? violation)
  const inEach = <Found>(
    servers: Servers,
    find: (invariants: Invariants, members: Servers, group: Group) => Found,
  ): Found[] =>
    architecture.groups.map((group) =>
      find(checked.get(group) ?? noInvariants, within(group, servers), group),
    )
  return {
    stepped: (process, id, incarnation) => {
      const ofGroup = of(id).stepped(process, id, incarnation)
      const ofLab = own.stepped(process, id, incarnation)
      return ofGroup === undefined ? ofLab : worded(architecture.groupOf(id), ofGroup)
    },
    starting: (state, id) => {
      const ofLab = own.starting?.(state, id)
      return worded(architecture.groupOf(id), of(id).starting?.(state, id)) ?? ofLab
    },
    given: (id, disk) => {
      of(id).given?.(id, disk)
      own.given?.(id, disk)
    },
    survives: (fault) =>
      [own, 'node' in fault ? of(fault.node) : noInvariants].every(
        (one) => one.survives?.(fault) !== false,
      ),
    hasLostQuorum: () => [own, ...checked.values()].some((one) => one.hasLostQuorum?.() === true),
    lagging: (servers) => [
      ...inEach(servers, (one, members) => one.lagging?.(members) ?? []).flat(),
      ...(own.lagging?.(servers) ?? []),
    ],
    ended: (servers) =>
      inEach(servers, (one, members, group) => worded(group, one.ended?.(members))).find(
        (violation) => violation !== undefined,
      ) ?? own.ended?.(servers),
  }
}

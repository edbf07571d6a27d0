import type { NodeId } from '@lockstep/process'
import type { GroupOutline } from '../../lab/group.ts'
import type { ServerDefinition } from '../define-lab.ts'
import type { Group } from './group.ts'
import type { Lender } from './lender.ts'

const leaderSuffix = '-leader'

/** The groups of one scenario, and who belongs to which. */
export class Architecture {
  readonly groups: readonly Group[]
  readonly #lenders: ReadonlyMap<unknown, Lender>
  readonly #byMember = new Map<NodeId | undefined, Group>()

  /** @throws {RangeError} if a name or an id occurs twice, or a group names an unknown group or lab. */
  constructor(groups: readonly Group[], lenders: ReadonlyMap<unknown, Lender>) {
    this.groups = groups
    this.#lenders = lenders
    for (const group of groups) {
      this.#checkNames(group)
      for (const { id } of group.servers) {
        const other = this.#byMember.get(id)?.name
        if (other !== undefined)
          throw new RangeError(`the id '${id}' is used twice, in '${other}' and in '${group.name}'`)
        this.#byMember.set(id, group)
      }
    }
  }

  get servers(): readonly ServerDefinition[] {
    return this.groups.flatMap((group) => {
      const lender = this.lenderOf(group)
      return lender ? group.servers.map((server) => lentBy(lender, server)) : group.servers
    })
  }

  get outlines(): readonly GroupOutline[] {
    return this.groups.map((group) => {
      const { name, title, note, kind, calls, pictures, lesson } = group
      const epoch = this.lenderOf(group)?.views.legend.epoch
      return {
        name,
        title,
        members: membersOf(group),
        ...(note && { note }),
        ...(kind && { kind }),
        ...(calls && { calls }),
        ...(pictures && { pictures }),
        ...(lesson && { lesson }),
        ...(epoch && { epoch }),
      }
    })
  }

  /** The groups that have a leader, by its role. */
  get led(): ReadonlyMap<string, Group> {
    const led = this.groups.filter((group) => group.leader !== undefined)
    return new Map(led.map((group) => [group.name + leaderSuffix, group]))
  }

  groupOf(id: NodeId | undefined): Group | undefined {
    return this.#byMember.get(id)
  }

  lenderOf(group: Group | undefined): Lender | undefined {
    return this.#lenders.get(group?.lab)
  }

  /** The lab that describes a message: that of the called group, if both ends are lent. */
  lenderBetween(one: NodeId | undefined, other: NodeId | undefined): Lender | undefined {
    const [a, b] = [this.groupOf(one), this.groupOf(other)]
    const isCaller = b !== undefined && a?.calls?.includes(b.name) === true
    const [first, second] = isCaller ? [b, a] : [a, b]
    return this.lenderOf(first) ?? this.lenderOf(second)
  }

  #checkNames(group: Group): void {
    const { name, calls = [], lab } = group
    const names = this.groups.map((one) => one.name)
    if (names.indexOf(name) !== names.lastIndexOf(name))
      throw new RangeError(`two groups have the name '${name}'`)
    const unknown = calls.find((called) => !names.includes(called))
    if (unknown !== undefined)
      throw new RangeError(`'${name}' calls '${unknown}', but the groups are ${names.join(', ')}`)
    if (lab !== undefined && !this.#lenders.has(lab))
      throw new RangeError(`the group '${name}' needs the lab '${lab}'; add it to \`labs\``)
  }
}

export function membersOf({ servers }: Group): readonly NodeId[] {
  return servers.map(({ id }) => id)
}

/** The entries of a map that belong to a group's servers. */
export function within<Item>(
  group: Group,
  all: ReadonlyMap<NodeId, Item>,
): ReadonlyMap<NodeId, Item> {
  const members = membersOf(group)
  return new Map([...all].filter(([id]) => members.includes(id)))
}

function lentBy(lender: Lender, server: ServerDefinition): ServerDefinition {
  const { build, replacement } = server
  return {
    ...server,
    build: (context) => lender.lend(build(context)),
    ...(replacement && { replacement: (context) => lender.lend(replacement(context)) }),
  }
}

/**
 * The members of a cluster (§6; thesis §4), as plain data.
 *
 * The cluster goes from one configuration to the next by entries of its own log. If at most one
 * voter comes or goes, any majority of the old voters shares a node with any majority of the new
 * ones. Then one entry is enough (thesis §4.1). If more change, a joint configuration stands
 * between the two, and both majorities must agree (thesis §4.3).
 */
import { type NodeId, unreachable } from '@lockstep/process'

/** The members of a cluster. No node is both in `voters` and in `learners`. */
export interface Configuration {
  /** The nodes that count in election and commit quorums. */
  readonly voters: readonly NodeId[]
  /** In a joint configuration, the old voters: their majority must agree too. Empty otherwise. */
  readonly outgoing: readonly NodeId[]
  /**
   * The nodes that replicate the log but count in no quorum. An outgoing voter may be among them: it votes
   * until the joint configuration is left.
   */
  readonly learners: readonly NodeId[]
  /** The members' addresses, in the host's notation. */
  readonly addresses: readonly Address[]
  /** The cluster ID, a random number chosen by the first leader. A new cluster has none until its first entry. */
  readonly founding?: number
}

/** The network address of one member. */
export interface Address {
  readonly id: NodeId
  readonly address: string
}

/** The change of a single node. */
export type MembershipStep =
  | { readonly type: 'add-voter'; readonly id: NodeId; readonly address?: string }
  | { readonly type: 'add-learner'; readonly id: NodeId; readonly address?: string }
  /** A learner becomes a voter. */
  | { readonly type: 'promote'; readonly id: NodeId }
  /** A voter becomes a learner. */
  | { readonly type: 'demote'; readonly id: NodeId }
  | { readonly type: 'remove'; readonly id: NodeId }

/** An atomic membership change: all of its steps take effect, or none. */
export interface MembershipChange {
  readonly steps: readonly MembershipStep[]
  /**
   * `simple` changes at most one voter, `joint` any number. `auto`, the default, takes the simplest
   * mode that is safe.
   */
  readonly mode?: 'auto' | 'simple' | 'joint'
  /**
   * Also accepts voters that are unreachable or lag far behind. The cluster may stop working. A change whose
   * quorum needs a new node takes effect once that node has caught up.
   */
  readonly force?: boolean
}

/** Why a change was refused. */
export type ChangeRefusalCode =
  /** The previous change is uncommitted, or still in its joint configuration. */
  | 'change-under-way'
  /** The leader has not committed an entry of its own term yet. */
  | 'own-term-not-committed'
  | 'no-steps'
  | 'named-twice'
  | 'already-a-member'
  | 'unknown-node'
  | 'no-voters'
  /** More than one voter changes, and the mode is `simple`. */
  | 'several-voters'
  /** The leader cannot reach a majority of the future voters. */
  | 'unreachable-quorum'
  /** A learner that is to be promoted lacks too much of the log. */
  | 'not-caught-up'

/** A refused change: nothing was done. */
export interface ChangeRefusal {
  readonly code: ChangeRefusalCode
  /** What is wrong, and how to correct it, in a sentence. */
  readonly text: string
}

/** A configuration without members: a new node has it until a leader sends it one. */
export const noConfiguration: Configuration = configurationOf([])

/** The configuration of these voters and no other members. */
export function configurationOf(voters: readonly NodeId[]): Configuration {
  return { voters, outgoing: [], learners: [], addresses: [] }
}

/** Whether two majorities must agree. */
export function isJoint({ outgoing }: Configuration): boolean {
  return outgoing.length > 0
}

/** Whether two configurations have the same members with the same roles and addresses. */
export function isSame(one: Configuration, other: Configuration): boolean {
  return JSON.stringify(rolesOf(one)) === JSON.stringify(rolesOf(other))
}

/** Whether two configurations have the same quorums. */
export function hasSameVoters(one: Configuration, other: Configuration): boolean {
  return areSame(one.voters, other.voters) && areSame(one.outgoing, other.outgoing)
}

function areSame(one: readonly NodeId[], other: readonly NodeId[]): boolean {
  return one.length === other.length && one.every((id) => other.includes(id))
}

function rolesOf({ voters, outgoing, learners, addresses }: Configuration): readonly unknown[] {
  return [voters, outgoing, learners, addresses]
}

/**
 * The groups whose majorities must all agree: two in a joint configuration, otherwise one. There is
 * no group without voters.
 */
export function groupsOf({ voters, outgoing }: Configuration): readonly (readonly NodeId[])[] {
  return [voters, outgoing].filter((group) => group.length > 0)
}

/** Whether a node votes, in either half of a joint configuration. */
export function isVoter({ voters, outgoing }: Configuration, id: NodeId): boolean {
  return voters.includes(id) || outgoing.includes(id)
}

/** All voters, including outgoing ones, without duplicates. */
export function votersOf({ voters, outgoing }: Configuration): readonly NodeId[] {
  return outgoing.length === 0 ? voters : [...new Set([...voters, ...outgoing])]
}

/** Whether a node is a voter or a learner. */
export function isMember(configuration: Configuration, id: NodeId): boolean {
  return isVoter(configuration, id) || configuration.learners.includes(id)
}

/** All voters, then all learners, without duplicates. */
export function membersOf(configuration: Configuration): readonly NodeId[] {
  return [...new Set([...votersOf(configuration), ...configuration.learners])]
}

/** The configuration that follows a joint one. */
export function leave(joint: Configuration): Configuration {
  return pruneAddresses({ ...joint, outgoing: [] })
}

/** The configuration that results from a change, joint if necessary; a refusal if the change is invalid. */
export function changed(
  from: Configuration,
  { steps, mode = 'auto' }: MembershipChange,
): Configuration | ChangeRefusal {
  if (isJoint(from)) return changeInProgress
  if (steps.length === 0) return refusal('no-steps', 'the change has no steps; name at least one')
  let to = from
  const named = new Set<NodeId>()
  for (const step of steps) {
    const { id } = step
    if (named.has(id)) return refusal('named-twice', `${id} appears in two steps; one is enough`)
    named.add(id)
    const next = applyStep(to, step)
    if ('code' in next) return next
    to = next
  }
  if (to.voters.length === 0) {
    return refusal('no-voters', 'nobody would be left to vote; keep or add a voter')
  }
  const isSimple = changedVoterCount(from, to) <= 1
  if (mode === 'simple' && !isSimple) {
    const text = 'a simple change takes one voter; make the change joint, or one after another'
    return refusal('several-voters', text)
  }
  const isDirect = isSimple && mode !== 'joint'
  return pruneAddresses(isDirect ? to : { ...to, outgoing: from.voters })
}

/** The refusal while the previous change is in progress. */
export const changeInProgress: ChangeRefusal = refusal(
  'change-under-way',
  'another change is not done yet; ask again once it is',
)
export function refusal(code: ChangeRefusalCode, text: string): ChangeRefusal {
  return { code, text }
}

/** How many nodes vote in one of two configurations and not in the other. */
function changedVoterCount(from: Configuration, to: Configuration): number {
  const gone = from.voters.filter((id) => !to.voters.includes(id)).length
  return gone + to.voters.filter((id) => !from.voters.includes(id)).length
}

function applyStep(from: Configuration, step: MembershipStep): Configuration | ChangeRefusal {
  const { id } = step
  const isVoting = from.voters.includes(id)
  const isLearner = from.learners.includes(id)
  switch (step.type) {
    case 'add-voter':
    case 'add-learner': {
      if (isVoting || isLearner) {
        const is = isVoting ? 'votes already' : 'is a learner already; promote it if it is to vote'
        return refusal('already-a-member', `${id} ${is}`)
      }
      const { voters, learners } = from
      const addresses =
        step.address === undefined
          ? from.addresses
          : [...from.addresses, { id, address: step.address }]
      if (step.type === 'add-voter') return { ...from, voters: [...voters, id], addresses }
      return { ...from, learners: [...learners, id], addresses }
    }
    case 'promote':
      if (isVoting) return refusal('already-a-member', `${id} votes already`)
      if (!isLearner) return unknownNode(id)
      return { ...without(from, id), voters: [...from.voters, id] }
    case 'demote':
      if (isLearner) return refusal('already-a-member', `${id} learns already`)
      if (!isVoting) return unknownNode(id)
      return { ...without(from, id), learners: [...from.learners, id] }
    case 'remove':
      return isVoting || isLearner ? without(from, id) : unknownNode(id)
    default:
      return unreachable(step)
  }
}

function unknownNode(id: NodeId): ChangeRefusal {
  return refusal('unknown-node', `${id} is not a member; add it, or list the members`)
}

function without(from: Configuration, id: NodeId): Configuration {
  const others = (ids: readonly NodeId[]): NodeId[] => ids.filter((other) => other !== id)
  return { ...from, voters: others(from.voters), learners: others(from.learners) }
}

/** Drops the addresses of nodes that are not members. */
function pruneAddresses(configuration: Configuration): Configuration {
  const members = membersOf(configuration)
  const addresses = configuration.addresses.filter(({ id }) => members.includes(id))
  return { ...configuration, addresses }
}

import type { NodeId } from '@lockstep/process'

/** The URLs that a member has published. */
export interface MemberUrls {
  readonly id: NodeId
  readonly peerUrls: readonly string[]
  /** The URLs of its gateway. */
  readonly clientUrls: readonly string[]
}

/** The store is not told about removed members, so it keeps only this many. */
const membersMax = 100

/** Adds or updates a member's URLs. At the limit, evicts the member that published longest ago. */
export function withMember(
  members: readonly MemberUrls[],
  member: MemberUrls,
): readonly MemberUrls[] {
  return [...members.filter(({ id }) => id !== member.id), member].slice(-membersMax)
}

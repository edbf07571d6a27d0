import type { NodeId } from '@lockstep/process'

/** Where a member is reached, as it has published itself. */
export interface MemberUrls {
  readonly id: NodeId
  readonly peerUrls: readonly string[]
  /** The URLs of its gateway. */
  readonly clientUrls: readonly string[]
}

/** The store does not hear of removed members, so it keeps only this many. */
const membersMax = 100

/** The members after one has published its URLs. The one that has been silent longest makes room. */
export function withMember(
  members: readonly MemberUrls[],
  member: MemberUrls,
): readonly MemberUrls[] {
  return [...members.filter(({ id }) => id !== member.id), member].slice(-membersMax)
}

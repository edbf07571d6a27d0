import type { Milliseconds, NodeId } from '@lockstep/process'
import { type Groups, hasQuorum } from '@lockstep/process/replication'
import { type Configuration, groupsOf } from './configuration.ts'
import type { Refused } from './follower-disks.ts'
import { asIndex, type LogIndex, type Term } from './term.ts'
import type { VoterDisk } from './voter-disk.ts'

/** What a leader knows when it counts the copies of its entries. */
interface CommittingLeader {
  readonly term: Term
  readonly commit: LogIndex
  readonly log: { readonly groups: Groups; termOf(index: LogIndex): Term }
}

/**
 * Every safety decision of the core, each a pure function with its place in the paper: Ongaro and
 * Ousterhout, 'In Search of an Understandable Consensus Algorithm (Extended Version)', 2014.
 * 'Thesis' is Ongaro's, of the same year.
 */
export interface Rules {
  /** §5.2: a node votes for one candidate a term, first come, first served. */
  mayVoteFor(candidate: NodeId, votedFor: NodeId | undefined): boolean

  /**
   * §5.2: a majority elects a leader. The paper assumes that no voter loses its disk. Beyond the paper:
   * a voter without a log counts only if every voter grants its vote, and if less than a majority has
   * a blank disk.
   *
   * A voter that lost its disk may have acknowledged entries that the candidate lacks:
   *
   * ```
   * index  1 2 3
   * n1     1 1 1    has committed entry 3 together with n2, and is cut off now
   * n2              lost its disk
   * n3     1 1      asks for votes: n2 and n3 are a majority, and would lose entry 3
   * ```
   *
   * If n1 is asked too, it refuses, or no committed entry is missing. If majorities of all groups have
   * blank disks, these may have committed entries that no other node has. Then no leader is better than
   * one that lacks them.
   *
   * Half of an even group is too many as well. It is a majority of the next configuration, which the
   * candidate may never have heard of:
   *
   * ```
   * n1 n2 n3 n4   the voters that n4 knows
   * n1 n2 n3      n1 and n2 commit this and more without n3 and n4, and lose their disks
   * ```
   *
   * Two voters are the exception: a single node that gets a second one could otherwise never lead again
   * after a restart. So it is the change that takes care there (see `changed` in `configuration.ts`).
   *
   * The founders of a cluster have no log. So all of them must agree to found it, and two that lost
   * their disks cannot found another cluster beside the third.
   */
  isElected(groups: Groups, disks: { get(voter: NodeId): VoterDisk | undefined }): boolean

  /**
   * Beyond the paper: whether this node may follow or elect a node of another founding. Two clusters can
   * have the same name, the same nodes and the same terms, but not the same number.
   */
  isSameCluster(own: number | undefined, other: number | undefined): boolean

  /**
   * Beyond the paper: whether a node believes a term that is `ahead` terms after its own. `sinceMs` is
   * the time since it last believed such a leap.
   *
   * Terms are numbers below 2 ** 52, and no later one exists. A liar must not use them up. So a leap has
   * at most 2 ** 28 terms, and the next one must wait for a second: the terms last for half a year of
   * lies without a pause. An honest cluster would need a new term each second for eight years, while this
   * node is away.
   */
  mayLeap(ahead: number, sinceMs: Milliseconds): boolean

  /**
   * §5.4.1: a voter refuses a candidate whose log is older than its own. The later last term wins,
   * then the longer log.
   */
  isUpToDate(lastTerm: Term, lastIndex: LogIndex, ownTerm: Term, ownIndex: LogIndex): boolean

  /** §5.3, log matching: a follower takes entries only after an entry that it shares with the leader. */
  matchesPrevious(ownTerm: Term | undefined, prevTerm: Term): boolean

  /**
   * §5.3: the last own index that stays when an append arrives. `agreed` is the last one that the
   * append confirms, `conflict` the first one that it contradicts, 0 if none, `last` the end of the log.
   * Without a conflict all entries stay, because the append may be an old one.
   */
  survives(agreed: LogIndex, conflict: LogIndex, last: LogIndex): LogIndex

  /**
   * §5.4.2, figure 8: only an entry of the leader's own term is committed by counting copies.
   *
   * The entry of term 2 is on a majority, n1, n2 and n3. It is not committed yet:
   *
   * ```
   * index  1 2
   * n1     1 2     leads term 4 and has just copied entry 2 to n3
   * n2     1 2
   * n3     1 2
   * n4     1
   * n5     1 3     can still win term 5 with the votes of n2, n3 and n4, since 3 > 2
   * ```
   *
   * As the leader of term 5, n5 would replace entry 2 on all nodes. Once n1 has an entry of term 4 on
   * a majority, n5 cannot win any more. That entry commits all before it.
   */
  mayCommit(entryTerm: Term, currentTerm: Term): boolean
  /**
   * §5.3: the last entry that enough voters have on disk, about which `mayCommit` is then asked. Without this
   * rule it is the last one on a majority of each group.
   */
  replicatedUpTo?(matchOf: (voter: NodeId) => LogIndex, leader: CommittingLeader): LogIndex

  /**
   * §6: the groups whose majorities must all agree, to elect and to commit. A joint configuration
   * has two.
   */
  mustAgree(configuration: Configuration): Groups

  /**
   * Beyond the paper: whether a follower lost entries that it had on disk, or may have had.
   *
   * A refusal may be old news. So a single refusal of an acknowledged entry is not believed, but three
   * heartbeats without any other answer are.
   */
  hasLostEntries(refused: Refused): boolean

  /**
   * Beyond the paper: whether a follower that lost its disk may get the log again.
   *
   * The leader must know that it still leads, because the node may have voted for a later leader and
   * forgotten it. So the others first commit an entry, `lostAt`, that this leader appended after it knew
   * of the loss. Any later leader needs one of them, and therefore has all that they have.
   *
   * The leader also names the end of its log. Until the node has that entry, its vote counts as one
   * without a log (see `isElected`). Otherwise a node with half of the log could elect a wrong leader:
   *
   * ```
   * index  1 2 3
   * n1     1 1 1    committed entry 3 together with n2, sends n2 the log again, and fails
   * n2     1        lost its disk, and would vote for a log that is longer than its own
   * n3     1 1      would lead without entry 3
   * ```
   *
   * To refuse the node until a person replaces it would be as safe. But the person could only remove it
   * and add it again, and another disk may fail meanwhile.
   *
   * In a cluster of two, nobody can replace the leader, and it can commit nothing alone. So it need not
   * wait.
   */
  mayTeach(lostAt: LogIndex, commit: LogIndex, canReplaceLeader: boolean): boolean

  /**
   * Beyond the paper: whether a follower without a log takes the first entries, or a snapshot. These fit
   * every empty log, so a leader would never hear of a lost disk, and `mayTeach` would never be asked:
   *
   * 1. n1 sends entry 1 to n3, gets no answer, and is cut off.
   * 2. n2 and n3 elect n2, and commit entry 2. Then n3 loses its disk.
   * 3. n1 sends entry 1 again. With n3 it has a majority, and commits another entry 2.
   *
   * So a blank disk refuses until the leader shows, by naming `until`, that it knows of it.
   */
  mayBeginLog(disk: VoterDisk, until: LogIndex | undefined): boolean

  /**
   * Thesis §4.2.1: a learner may vote once it lacks few entries, because commits wait for voters. It must
   * have the entry that made it a learner. So an answer of this leader's term stands behind its match,
   * and not one from before the node lost its disk.
   */
  mayPromote(match: LogIndex, configurationIndex: LogIndex, last: LogIndex, lagMax: number): boolean

  /** Thesis §6.3: a command is applied if it was not before, and the client does not have its answer. */
  mayApply(seq: number, received: number, wasApplied: boolean): boolean

  /**
   * Thesis §6.4, step 1: a leader knows all committed entries once an entry of its own term is
   * committed.
   */
  mayServeReads(committedTerm: Term, currentTerm: Term): boolean

  /**
   * Thesis §6.4, step 3: a read is answered after a majority answered a question that was sent
   * after it.
   */
  isConfirmed(round: number, confirmed: number): boolean

  /**
   * Thesis §6.4.1: how long a leader may trust its lease, by its own clock.
   *
   * A follower that answered votes for no other node for an election timeout, by its own clock. Each
   * clock may be off from true time by `clockDriftMax`. With a timeout of 100 ms and a drift of 10 %:
   *
   * ```
   * a quick follower   waits 100 ms of its clock   = 91 ms of true time, then it may vote
   * a slow leader      trusts 82 ms of its clock   = 91 ms of true time at the most
   * ```
   */
  leaseMs(electionTimeoutMinMs: Milliseconds, clockDriftMax: number): Milliseconds

  /**
   * Thesis §6.4.1: a follower of a leader with a lease votes for no other node for an election timeout.
   * Without leases a follower may forget its leader at any time.
   */
  mayForgetLeader(reads: 'index' | 'lease' | 'log'): boolean

  /**
   * Thesis §6.4: a follower confirms the leader of its term. Beyond the thesis: a node without a log may
   * have lost its disk, and with it its vote for a later leader. So it confirms nobody.
   */
  mayConfirm(term: Term, ownTerm: Term, lastIndex: LogIndex): boolean

  /** Thesis §6.4: a follower answers once it has applied all entries up to the leader's commit index. */
  mayAnswerForwarded(applied: LogIndex, index: LogIndex): boolean

  /**
   * §7, figure 13: a follower needs a snapshot only if the snapshot's last entry is neither committed
   * here nor in the log. Otherwise the log stays, with the entries after that one.
   */
  needsSnapshot(index: LogIndex, commit: LogIndex, isInLog: boolean): boolean

  /**
   * Thesis §4.1: one change at a time, so the newest configuration is committed before the next one
   * is appended.
   */
  isSettled(configurationIndex: LogIndex, commit: LogIndex): boolean

  /**
   * Ongaro's correction of thesis §4.1, 2015: a leader changes the configuration once an entry of
   * its own term is committed.
   */
  mayChange(committedTerm: Term, currentTerm: Term): boolean
}

/** The rules as the paper has them. */
export const paper: Rules = {
  mayVoteFor: (candidate, votedFor) => votedFor === undefined || votedFor === candidate,
  isElected(groups, disks) {
    if (hasQuorum(groups, (id) => disks.get(id) === 'log')) return true
    const isUnanimous = groups.every((group) => group.every((id) => disks.get(id) !== undefined))
    const isBlank = (id: NodeId): boolean => disks.get(id) === 'blank'
    const [voters = [], outgoing] = groups
    const isEvenSplit = voters.filter(isBlank).length * 2 === voters.length
    if (outgoing === undefined && voters.length > 2 && isEvenSplit) return false
    return groups.length > 0 && isUnanimous && !hasQuorum(groups, isBlank)
  },
  isSameCluster: (own, other) => own === undefined || other === undefined || own === other,
  mayLeap: (ahead, sinceMs) => ahead <= 2 ** 28 && sinceMs >= 1000,
  isUpToDate: (lastTerm, lastIndex, ownTerm, ownIndex) =>
    lastTerm > ownTerm || (lastTerm === ownTerm && lastIndex >= ownIndex),
  matchesPrevious: (ownTerm, prevTerm) => ownTerm === prevTerm,
  survives: (_agreed, conflict, last) => (conflict === 0 ? last : asIndex(conflict - 1)),
  mayCommit: (entryTerm, currentTerm) => entryTerm === currentTerm,
  mustAgree: groupsOf,
  hasLostEntries: ({ isBlank, isNew, denials }) => (isBlank && !isNew) || denials >= 3,
  mayTeach: (lostAt, commit, canReplaceLeader) => commit >= lostAt || !canReplaceLeader,
  mayBeginLog: (disk, until) => disk !== 'blank' || until !== undefined,
  mayPromote: (match, configurationIndex, last, lagMax) =>
    match >= configurationIndex && last - match <= lagMax,
  mayApply: (seq, received, wasApplied) => seq > received && !wasApplied,
  mayServeReads: (committedTerm, currentTerm) => committedTerm === currentTerm,
  isConfirmed: (round, confirmed) => confirmed >= round,
  leaseMs: (timeoutMs, drift) => (timeoutMs * (1 - drift)) / (1 + drift),
  mayForgetLeader: (reads) => reads !== 'lease',
  mayConfirm: (term, ownTerm, lastIndex) => term === ownTerm && lastIndex > 0,
  mayAnswerForwarded: (applied, index) => applied >= index,
  needsSnapshot: (index, commit, isInLog) => index > commit && !isInLog,
  isSettled: (configurationIndex, commit) => configurationIndex <= commit,
  mayChange: (committedTerm, currentTerm) => committedTerm === currentTerm,
}

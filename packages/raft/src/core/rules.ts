import type { Milliseconds, NodeId } from '@lockstep/process'
import { type Groups, hasQuorum } from '@lockstep/process/replication'
import { type Configuration, groupsOf } from './configuration.ts'
import type { AppendRejection } from './lost-disk/follower-disks.ts'
import { asIndex, type LogIndex, type Term } from './term.ts'
import type { VoterDisk } from './lost-disk/voter-disk.ts'

/** The leader state that the commit rule reads. */
interface CommittingLeader {
  readonly term: Term
  readonly commit: LogIndex
  readonly log: { readonly groups: Groups; termOf(index: LogIndex): Term }
}

/** The state from which a node decides whether another leader can have replaced it. */
export interface Leadership {
  readonly isLeader: boolean
  /** Whether it led two voters under a committed configuration, and has voted for no other node since. */
  readonly wasLastLeader: boolean
  /** Whether its newest configuration is committed. */
  readonly isSettled: boolean
  /** Whether the other voters of that configuration are a quorum. */
  readonly haveOthersQuorum: boolean
}

/**
 * Every safety decision of the core, each a pure function that cites its section of the paper: Ongaro and
 * Ousterhout, 'In Search of an Understandable Consensus Algorithm (Extended Version)', 2014. 'Thesis' is
 * Ongaro's, of the same year.
 */
export interface Rules {
  /** §5.2: a node votes for one candidate a term, first come, first served. */
  mayVoteFor(candidate: NodeId, votedFor: NodeId | undefined): boolean

  /**
   * §5.2: a majority elects a leader. The paper assumes that no voter loses its disk. Beyond the paper: the
   * vote of a blank (new or wiped) disk does not count. That disk may have acknowledged entries that the
   * candidate lacks:
   *
   * ```
   * index  1 2 3
   * n1     1 1 1    has committed entry 3 together with n2, and is cut off now
   * n2              lost its disk
   * n3     1 1      asks for votes: n2 and n3 are a majority, and would lose entry 3
   * ```
   *
   * It does not help to ask all voters, because the candidate may have missed a change of the voters.
   *
   * Only the initial voters elect without a log, and all of them must agree. So two that lost their disks
   * cannot bootstrap another cluster beside the third. See `isIrreplaceable` for the third argument.
   */
  isElected(
    groups: Groups,
    disks: { get(voter: NodeId): VoterDisk | undefined },
    isIrreplaceable?: boolean,
  ): boolean

  /**
   * Beyond the paper: whether this node may follow or elect a node with that cluster ID. Two clusters can
   * have the same name, the same nodes and the same terms, but not the same ID.
   */
  isSameCluster(own: number | undefined, other: number | undefined): boolean

  /**
   * Beyond the paper: whether a node accepts a term that is `ahead` terms after its own. `sinceMs` is the
   * time since it last accepted such a jump.
   *
   * Terms are below 2 ** 52, and a malicious peer must not exhaust them. So a jump is at most 2 ** 28 terms,
   * at most once a second, and the terms survive half a year of continuous attack. An honest cluster would
   * need a new term each second for eight years, while this node is away.
   */
  mayLeap(ahead: number, sinceMs: Milliseconds): boolean

  /**
   * §5.4.1: a voter refuses a candidate whose log is older than its own. The later last term wins,
   * then the longer log.
   */
  isUpToDate(lastTerm: Term, lastIndex: LogIndex, ownTerm: Term, ownIndex: LogIndex): boolean

  /** §5.3, log matching: a follower accepts entries only after an entry that it shares with the leader. */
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
   * §5.3: the last entry that enough voters have on disk, which `mayCommit` then checks. Without this rule it
   * is the last one on a majority of each group.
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
   * A rejection may be stale. So one rejection of an acknowledged entry is not enough, but three heartbeats
   * without any other response are.
   */
  hasLostEntries(refused: AppendRejection): boolean

  /**
   * Beyond the paper, whether the leader may send its log to an empty replica. A blank disk counts in no
   * election, commit or confirmation. The leader admits it once the others have committed `lostAt`, an entry
   * that the leader appended after it saw this very disk. A new member is a blank disk too, because it may
   * have been a member before.
   *
   * The commit proves that no later leader exists, whatever votes the node has forgotten. And every entry
   * that the node may have acknowledged comes before `lostAt`. So it votes again once it has that entry. With
   * half of the log it could elect a wrong leader:
   *
   * ```
   * index  1 2 3
   * n1     1 1 1    committed entry 3 together with n2, sends n2 the log again, and fails
   * n2     1        lost its disk, and would vote for a log that is longer than its own
   * n3     1 1      would lead without entry 3
   * ```
   *
   * This is the recovery of Viewstamped Replication, with the disk's id as its nonce (Liskov and Cowling,
   * 2012; Michael et al., 'Recovering Shared Objects Without Stable Storage', 2017). A leader that cannot be
   * replaced needs no such proof (see `isIrreplaceable`).
   */
  mayTeach(lostAt: LogIndex, commit: LogIndex, canReplaceLeader: boolean): boolean

  /**
   * Beyond the paper: whether this node knows, without asking, that no node has led after it. It was the last
   * leader, every quorum needs it, and it has voted for no other node since. That lets one of two voters
   * restore the other. Each condition is needed:
   *
   * - The configuration is committed. Otherwise the others may continue under the one before.
   * - The node committed an entry of its own term, which ends the changes that earlier leaders began.
   * - It was the leader. A leader can remove its only follower, which may never learn that.
   *
   * Without this rule, no node is irreplaceable.
   */
  isIrreplaceable?(node: Leadership): boolean

  /**
   * Beyond the paper: whether a follower without a log accepts the first entries, or a snapshot. These fit
   * every empty log, so a leader would never learn of a lost disk, and `mayTeach` would never apply:
   *
   * 1. n1 sends entry 1 to n3, gets no response, and is cut off.
   * 2. n2 and n3 elect n2, and commit entry 2. Then n3 loses its disk.
   * 3. n1 sends entry 1 again. With n3 it has a majority, and commits another entry 2.
   *
   * So a blank disk refuses until a leader has admitted it, and named its `until`. The admission of an
   * earlier disk of this node is ignored, because its leader may have been replaced since.
   */
  mayBeginLog(disk: VoterDisk, until: LogIndex | undefined): boolean

  /**
   * Thesis §4.2.1: a learner may vote once it lacks few entries, because commits wait for voters. It must
   * have the entry that made it a learner. So its match index comes from a response in this leader's term,
   * and not from before the node lost its disk.
   */
  mayPromote(match: LogIndex, configurationIndex: LogIndex, last: LogIndex, lagMax: number): boolean

  /** Thesis §6.3: a command is applied only if it was not applied before, and the client has not acknowledged it. */
  mayApply(seq: number, received: number, wasApplied: boolean): boolean

  /**
   * Thesis §6.4, step 1: a leader knows all committed entries once an entry of its own term is
   * committed.
   */
  mayServeReads(committedTerm: Term, currentTerm: Term): boolean

  /** Thesis §6.4, step 3: a read is served once a majority has confirmed a round that began after it. */
  isConfirmed(round: number, confirmed: number): boolean

  /**
   * Beyond the thesis: whether a follower's `ReadIndex` needs no round, because the follower has confirmed its
   * leader with it (see `mayConfirm`), and the two are a quorum.
   *
   * A round shows that a quorum was still in the leader's term after the read began. The request shows the same of
   * two nodes: the follower sent it after its reads began, and the leader got it later still. A leader of a later
   * term needs the vote of one of them, so none had been elected when the reads began. With five voters, two prove
   * nothing:
   *
   * 1. n1 leads term 1, and is cut off together with n2.
   * 2. n3, n4 and n5 elect n3, and commit a write.
   * 3. n2 confirms n1, gets its commit index, and would serve a read without that write.
   *
   * The request confirms only its own reads, since others may have begun after it was sent. It renews no lease,
   * because the follower has promised nothing. Without this rule, every request waits for a round.
   */
  isConfirmedByRequest?(groups: Groups, leader: NodeId, follower: NodeId): boolean

  /**
   * Thesis §6.4.1: how long a leader may trust its lease, by its own clock.
   *
   * A follower that confirmed votes for no other node for an election timeout, by its own clock. Each clock
   * may be off from true time by `clockDriftMax`. With a timeout of 100 ms and a drift of 10 %:
   *
   * ```
   * a fast follower    waits 100 ms of its clock   = 91 ms of true time, then it may vote
   * a slow leader      trusts 82 ms of its clock   = 91 ms of true time at the most
   * ```
   */
  leaseMs(electionTimeoutMinMs: Milliseconds, clockDriftMax: number): Milliseconds

  /**
   * Thesis §6.4.1: a follower of a leader with a lease votes for no other node for an election timeout.
   * That also holds after a restart, because the node may have confirmed a lease just before it. Without
   * leases a follower may forget its leader at any time.
   */
  mayForgetLeader(reads: 'index' | 'lease' | 'log'): boolean

  /**
   * Thesis §6.4: a follower confirms the leader of its term. Beyond the thesis: a node without a log may have
   * lost its disk, and with it its vote for a later leader. So it confirms no leader.
   */
  mayConfirm(term: Term, ownTerm: Term, lastIndex: LogIndex): boolean

  /** Thesis §6.4: a follower serves a read once it has applied all entries up to the leader's commit index. */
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
  isElected(groups, disks, isIrreplaceable = false) {
    const voters = groups.flat()
    const counts = (id: NodeId): boolean => {
      const disk = disks.get(id)
      return disk !== undefined && (disk !== 'blank' || isIrreplaceable)
    }
    const hasLog = voters.some((id) => disks.get(id) === 'log')
    return hasQuorum(groups, counts) && (hasLog || voters.every(counts))
  },
  isSameCluster: (own, other) => own === undefined || other === undefined || own === other,
  mayLeap: (ahead, sinceMs) => ahead <= 2 ** 28 && sinceMs >= 1000,
  isUpToDate: (lastTerm, lastIndex, ownTerm, ownIndex) =>
    lastTerm > ownTerm || (lastTerm === ownTerm && lastIndex >= ownIndex),
  matchesPrevious: (ownTerm, prevTerm) => ownTerm === prevTerm,
  survives: (_agreed, conflict, last) => (conflict === 0 ? last : asIndex(conflict - 1)),
  mayCommit: (entryTerm, currentTerm) => entryTerm === currentTerm,
  mustAgree: groupsOf,
  hasLostEntries: ({ isBlank, denials }) => isBlank || denials >= 3,
  mayTeach: (lostAt, commit, canReplaceLeader) => commit >= lostAt || !canReplaceLeader,
  isIrreplaceable: ({ wasLastLeader }) => wasLastLeader,
  mayBeginLog: (disk, until) => disk !== 'blank' || until !== undefined,
  mayPromote: (match, configurationIndex, last, lagMax) =>
    match >= configurationIndex && last - match <= lagMax,
  mayApply: (seq, received, wasApplied) => seq > received && !wasApplied,
  mayServeReads: (committedTerm, currentTerm) => committedTerm === currentTerm,
  isConfirmed: (round, confirmed) => confirmed >= round,
  isConfirmedByRequest: (groups, leader, follower) =>
    hasQuorum(groups, (id) => id === leader || id === follower),
  leaseMs: (timeoutMs, drift) => (timeoutMs * (1 - drift)) / (1 + drift),
  mayForgetLeader: (reads) => reads !== 'lease',
  mayConfirm: (term, ownTerm, lastIndex) => term === ownTerm && lastIndex > 0,
  mayAnswerForwarded: (applied, index) => applied >= index,
  needsSnapshot: (index, commit, isInLog) => index > commit && !isInLog,
  isSettled: (configurationIndex, commit) => configurationIndex <= commit,
  mayChange: (committedTerm, currentTerm) => committedTerm === currentTerm,
}

import type { Message } from '@lockstep/process'
import { brokenContext } from '@lockstep/sim'
import type { ClientRequest, RaftMessage } from '#library/core/messages'
import type { WalEntry } from '#library/core/persistent-state'
import { paper, type Rules } from '#library/core/rules'
import { noSessions } from '#library/core/sessions/sessions'
import { completeStoreConfig, type StoreOptions } from '#library/store/config'
import { Leases } from '#library/store/leases'
import { type StoreContext, StoreNode } from '#library/store/node'
import { readIn, type StoreOp } from '#library/store/operation'
import { withFixedResult } from '#library/store/txn'
import { watchTimer } from '#library/store/watch-server'
import { diskFlaws } from './disk-flaws.ts'
import type { RaftFlaw } from './flaw.ts'
import { replace } from './replace.ts'

/** The flaws. Each is a bug that real implementations have had. */
export const flaws: readonly RaftFlaw[] = [
  {
    name: 'vote-twice',
    text: 'A node votes for every candidate that asks, instead of for one in each term (§5.2).',
    rules: { mayVoteFor: () => true },
  },
  ...diskFlaws,
  {
    name: 'trust-any-cluster',
    text: 'A node follows and elects nodes whose disks come from another cluster (§5.3, which assumes that only one cluster exists).',
    rules: { isSameCluster: () => true },
  },
  {
    name: 'believe-any-term',
    text: 'A node accepts any term in a message, even the highest possible one (§5.1, where nobody lies).',
    rules: { mayLeap: () => true },
  },
  {
    name: 'vote-for-stale-log',
    text: 'A node votes without checking the candidate’s log (§5.4.1).',
    rules: { isUpToDate: () => true },
  },
  {
    name: 'vote-without-sync',
    text: 'A node sends its vote before the term and the vote are on disk (figure 2, persistent state).',
    patch: (node, runtime) => {
      sendsAtOnce(runtime, ['Vote', 'RequestVote'])
      let vote = -1
      replace(runtime, 'append', (append) => (record) => {
        const position = append(record)
        if (record.type === 'vote') vote = position
        return position
      })
      replace(node, 'flush', (flush) => () => {
        if (node.raft.role === 'candidate') node.synced(vote)
        flush()
      })
    },
  },
  {
    name: 'ack-before-sync',
    text: 'A follower acknowledges entries before they are on disk (figure 2, persistent state).',
    patch: (_node, runtime) => sendsAtOnce(runtime, ['AppendResult', 'SnapshotResult']),
  },
  {
    name: 'count-own-before-sync',
    text: 'A leader counts itself for entries that are not on its own disk yet (thesis §10.2.1).',
    patch: (node) =>
      replace(node, 'flush', (flush) => () => {
        if (node.raft.role === 'leader') node.synced(Number.POSITIVE_INFINITY)
        flush()
      }),
  },
  {
    name: 'no-log-match',
    text: 'A follower accepts entries after any entry, whatever the term of that entry (§5.3, log matching).',
    rules: { matchesPrevious: (ownTerm) => ownTerm !== undefined },
  },
  {
    name: 'truncate-always',
    text: 'A follower truncates its log after every append, even without a conflict (§5.3).',
    rules: {
      survives: (agreed, conflict, last) =>
        conflict === 0 ? agreed : paper.survives(agreed, conflict, last),
    },
  },
  {
    name: 'commit-older-term',
    text: 'A leader commits an entry of an older term by counting its replicas (§5.4.2, figure 8).',
    rules: { mayCommit: () => true },
  },
  {
    name: 'apply-twice',
    text: 'A node applies a repeated operation again, although the client’s session has its response (thesis §6.3).',
    rules: { mayApply: () => true },
  },
  {
    name: 'stale-read',
    text: 'A node that believes that it leads answers reads from its own state (§8).',
    patch: (node) =>
      replace(node, 'receive', (receive) => (from, message) => {
        const op = operationIn(message)
        const isRead = op !== undefined && readIn(op) !== undefined
        if (!isRead || node.raft.role !== 'leader') return receive(from, message)
        const { id } = message as ClientRequest
        const read = { type: 'ClientRead', id, op, from: 'stale' }
        return receive(from, read)
      }),
  },
  {
    name: 'stale-read-index',
    text: 'A leader answers reads by its commit index, and does not ask a majority whether it still leads (thesis §6.4).',
    rules: { isConfirmed: () => true },
  },
  {
    name: 'confirm-by-any-follower',
    text: 'A leader takes a follower’s request for the commit index as its confirmation, although the two are not a majority (thesis §6.4).',
    rules: { isConfirmedByRequest: () => true },
  },
  {
    name: 'read-before-own-commit',
    text: 'A new leader answers reads before it knows which entries earlier terms committed (thesis §6.4).',
    rules: { mayServeReads: () => true },
  },
  {
    name: 'lease-with-drift',
    text: 'A leader corrects for clock drift in the wrong direction, and trusts its lease for too long (thesis §6.4.1).',
    rules: { leaseMs: (timeoutMs, drift) => (timeoutMs * (1 + drift)) / (1 - drift) },
  },
  {
    name: 'forget-under-lease',
    text: 'A follower votes for another leader as soon as the connection to its leader closes, although it promised that leader a lease (thesis §6.4.1).',
    rules: { mayForgetLeader: () => true },
  },
  {
    name: 'forwarded-read-before-applied',
    text: 'A follower answers a read before it has applied the entries that the leader named for this read (thesis §6.4).',
    rules: { mayAnswerForwarded: () => true },
  },
  {
    name: 'change-before-settled',
    text: 'A leader begins a membership change before the previous change is committed (thesis §4.1).',
    rules: { isSettled: () => true },
  },
  {
    name: 'change-before-own-commit',
    text: 'A new leader begins a membership change before an entry of its own term is committed (Ongaro’s correction of thesis §4.1, 2015).',
    rules: { mayChange: () => true },
  },
  {
    name: 'one-majority-of-two',
    text: 'In a joint configuration the new majority alone elects and commits (§6).',
    rules: { mustAgree: (configuration) => paper.mustAgree(configuration).slice(0, 1) },
  },
  {
    name: 'snapshot-without-configuration',
    text: 'A snapshot holds the members that the node started with, instead of the members at its last entry (§7).',
    patch: ({ raft: { log } }) => {
      const { configuration } = log
      replace(log, 'configurationAt', () => () => configuration)
    },
  },
  {
    name: 'install-older-snapshot',
    text: 'A follower installs every snapshot, even one that is older than its own commit index (§7, figure 13).',
    rules: { needsSnapshot: () => true },
  },
  {
    name: 'install-beside-log',
    text: 'A follower acknowledges a snapshot, and the entries after it, before the snapshot is on disk (§7, figure 13).',
    patch: (_node, runtime) =>
      replace(
        runtime,
        'saveSnapshot',
        () => (snapshot, keepFrom) => runtime.compact(snapshot, keepFrom),
      ),
  },
  {
    name: 'forget-vote',
    text: 'A node that compacts its log discards its term and its vote too (figure 2, persistent state).',
    patch: (_node, runtime) => replace(runtime, 'append', votesOnce),
  },
  {
    name: 'expire-by-own-clock',
    text: 'A node expires idle sessions by its own clock, so it refuses operations that the others apply (thesis §6.3).',
    patch: ({ node: { replica } }, context) =>
      replace(replica.sessions, 'expire', (expire) => () => expire(context.elapsed())),
  },
  {
    name: 'lease-expires-by-local-clock',
    text: 'A node expires leases by its own clock, so it removes keys that the others still have (etcd, lease API; thesis §6.3).',
    patch: ({ store }, context) =>
      replace(store, 'advance', (advance) => () => advance(context.elapsed())),
  },
  {
    name: 'snapshot-without-leases',
    text: 'A snapshot holds the keys but not the leases, so a node that starts from it never expires them (§7).',
    patch: ({ store }) =>
      replace(store, 'save', (save) => () => ({ ...save(), leases: new Leases().save() })),
  },
  {
    name: 'lease-never-ends',
    text: 'No node expires a lease, so keys with leases stay for ever (etcd, lease API).',
    patch: ({ store }) => replace(store, 'advance', () => () => undefined),
  },
  {
    name: 'watch-never-ends',
    text: 'A node does not answer a watcher as long as there are no events, so the watcher cannot tell whether it still watches (etcd, watch API: progress).',
    patch: (_node, runtime) =>
      replace(runtime, 'setTimer', (set) => (timer, afterMs) => {
        if (timer !== watchTimer) set(timer, afterMs)
      }),
  },
  {
    name: 'watch-skips-a-revision',
    text: 'A watcher that gets its events in parts is told to continue after the newest revision (etcd, watch API: no gap).',
    patch: ({ store }, runtime) =>
      replace(runtime, 'send', (send) => (to, message) => {
        const isWatched = message.type === 'ClientReply' && message.result.type === 'watched'
        if (!isWatched) return send(to, message)
        const result = { ...message.result, next: store.revision + 1 }
        return send(to, { ...message, result })
      }),
  },
  {
    name: 'txn-not-atomic',
    text: 'A leader compares when it receives a transaction and writes when the transaction is committed, so other writes can come between (etcd, transactions; §8).',
    patch: (node) =>
      replace(node, 'receive', (receive) => (from, message) => {
        const op = operationIn(message)
        if (op?.type !== 'txn' || node.raft.role !== 'leader') return receive(from, message)
        const settled = { ...message, op: withFixedResult(op, node.store.succeeds(op)) }
        return receive(from, settled)
      }),
  },
  {
    name: 'snapshot-without-sessions',
    text: 'A snapshot holds the keys but not the sessions, so a node that starts from it refuses operations that the others apply (thesis §6.3).',
    patch: ({ node: { replica } }) =>
      replace(replica, 'save', (save) => () => ({ ...save(), sessions: noSessions })),
  },
  {
    name: 'drop-byte-order-mark',
    text: 'A node that restarts decodes its log as text, which drops the byte order mark at the start of a value, so replicas differ (figure 2, persistent state).',
    patch: (node) =>
      replace(node, 'start', (start) => (saved) => {
        const text = JSON.stringify(saved.entries).replaceAll('"\ufeff', '"')
        start({ ...saved, entries: JSON.parse(text) as WalEntry[] })
      }),
  },
  {
    name: 'limits-from-settings',
    text: 'A node applies entries under the limits of its own settings instead of those in the log, so a restart with other settings changes the past (§2: state machines are deterministic).',
    patch: ({ store, node: { replica } }) => {
      replace(store, 'useLimits', (use) => () => use(replica.settings))
      replace(replica.sessions, 'useLimits', (use) => () => use(replica.settings))
    },
  },
]

/**
 * Makes nodes of a replicated store that have the named flaws. All other rules are `sound`, or those of
 * the paper.
 *
 * @throws {RangeError} when there is no flaw of a name.
 */
export function storeWith(
  names: readonly string[],
): (options: StoreOptions, sound?: Rules) => (context: StoreContext) => StoreNode {
  const enabled = names.map(flawNamed)
  return (options, sound = paper) => {
    const config = completeStoreConfig(
      enabled.reduce((all, flaw) => ({ ...all, ...flaw.options }), options),
    )
    const rules = enabled.reduce((all, flaw) => ({ ...all, ...flaw.rules }), sound)
    return (context) => {
      const runtime = enabled.length === 0 ? context : brokenContext(context, {})
      const node = new StoreNode(runtime, config, rules)
      for (const flaw of enabled) flaw.patch?.(node, runtime)
      return node
    }
  }
}

function flawNamed(name: string): RaftFlaw {
  const flaw = flaws.find((known) => known.name === name)
  if (flaw !== undefined) return flaw
  const known = flaws.map((one) => one.name).join(', ')
  throw new RangeError(`raft has no flaw '${name}'; it has ${known}`)
}

/** Sends these messages at once instead of after the sync of the disk. */
function sendsAtOnce(runtime: StoreContext, types: readonly RaftMessage['type'][]): void {
  replace(runtime, 'sendOnceSynced', (sendOnceSynced) => (to, message) => {
    if (types.includes(message.type)) runtime.send(to, message)
    else sendOnceSynced(to, message)
  })
}

/** Drops a repeated vote record. A node rewrites it before compacting its log, so this flaw loses the vote. */
function votesOnce(append: StoreContext['append']): StoreContext['append'] {
  let vote = ''
  let last = -1
  return (record) => {
    const text = record.type === 'vote' ? `${record.term} ${record.votedFor}` : vote
    if (record.type === 'vote' && text === vote) return last
    vote = text
    last = append(record)
    return last
  }
}

/** The operation in the request of a client. */
function operationIn(message: Message): StoreOp | undefined {
  return message.type === 'ClientRequest' ? ((message as ClientRequest).op as StoreOp) : undefined
}

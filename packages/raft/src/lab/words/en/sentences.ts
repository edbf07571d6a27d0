import type { Sentences } from '@lockstep/sim'

/** Labels in the pictures. */
const labels: Sentences = {
  'as-follower': 'follower · term {term}',
  'as-pre-candidate': 'pre-candidate · term {term}',
  'as-candidate': 'candidate · term {term}',
  'as-leader': 'leader · term {term}',
  'as-learner': 'learner · term {term}',
  'vote-granted': 'vote',
  'vote-denied': 'no vote',
  'pre-vote-granted': 'would vote',
  'pre-vote-denied': 'would not vote',
  heartbeat: 'heartbeat',
  'append-rejected': 'rejected',
  'confirm-leader': 'still leader?',
  'leader-confirmed': 'confirmed',
  version: 'version',
  'not-leader': 'not leader',
  reply: 'reply',
  'open-session': 'open session',
  'change-members': 'change members',
  'transfer-leadership': 'transfer leadership',
  'list-members': 'list members',
  'forget-leader': 'forget leader',
  watch: 'watch',
  'entry-noop': 'no-op',
  'entry-tick': 'time',
  'entry-limits': 'limits',
  'entry-open': 'session',
  'entry-members': 'config',
  'entry-joint': 'joint',
  'no-keys': 'empty',
  'state-machine': 'State machine',
  'more-keys': '{count} more',
  indexes: 'Log',
  'last-index': 'last index',
  snapshot: 'Snapshot',
  'snapshot-end': 'last index {index}, term {term}',
  'in-snapshot': 'in the snapshot too, up to {index}, but still in the log',
  shared: 'shared',
  'own-version': 'old version',
  configuration: 'Configuration',
  voters: 'voters',
  'old-voters': 'old voters',
  learners: 'learners',
}

/** The sentences of the marks. */
const marks: Sentences = {
  'missed-its-leader': '{@node} lost its connection to the leader {@leader}',
  'asked-for-pre-votes': '{@node} asks the others whether they would vote for it in term {term}',
  'refused-a-rival': '{@node} refused to vote for {@candidate}, because its own name comes first',
  'lost-a-pre-vote': '{@node} stays in term {term}, because no majority would vote for it',
  'ignored-a-candidate': '{@node} ignored the candidate {@candidate}, because it hears its leader',
  'started-an-election': '{@node} starts an election in term {term}',
  'became-leader': '{@node} became leader of term {term} (votes {@votes})',
  'heard-no-majority': '{@node} heard no majority for an election timeout',
  'found-its-disk-stalled':
    '{@node} finds its disk stalled, with {unsynced} unsynced {unsynced?entry|entries}',
  'began-a-leadership-transfer': '{@node} transfers leadership to {@to} and takes no proposals',
  'gave-up-a-leadership-transfer': '{@node} still leads, and gave up the transfer to {@to}',
  'stepped-down-for-its-stalled-disk':
    '{@node} steps down, because its disk is still stalled, with {unsynced} unsynced {unsynced?entry|entries}',
  'stepped-down': '{@node} stepped down, and is a follower in term {term}',
  'lost-an-election': '{@node} lost the election of term {term}',
  'needs-all-votes':
    '{@node} has too few votes that count, because some voters have no log; it waits for {@missing}',
  'needs-recovery':
    '{@node} has no quorum, because the disks of {@lost} are blank; the cluster needs lockstep kv recover',
  'ran-out-of-votes-in-time': '{@node} got no majority in term {term} in time',
  'refused-a-stale-log': '{@node} refused to vote for {@candidate}, whose log is not up to date',
  'refused-a-second-vote':
    '{@node} refused to vote for {@candidate}: it has already voted in term {term}',
  'rejected-an-append':
    '{@node} rejects AppendEntries from {@from}, because its log does not match at index {prevIndex}',
  'truncated-its-log': '{@node} truncates entries {from} to {to} from its log',
  'truncated-one-entry': '{@node} truncates entry {from} from its log',
  'committed-an-older-term-through-its-own':
    '{@node} committed entries of earlier terms with one of its own term',
  'entered-a-joint-configuration':
    '{@node} enters a joint configuration, which needs a majority of {@outgoing}, and a majority of {@voters}',
  'left-a-joint-configuration':
    '{@node} leaves the joint configuration, and the voters are {@voters}',
  'changed-its-configuration': '{@node} has a new configuration, in which the voters are {@voters}',
  'has-learners':
    '{@node} has a new configuration, with the voters {@voters} and the {learners?learner|learners} {@learners}',
  'fell-back-to-an-earlier-configuration':
    '{@node} returns to the configuration of entry {index}, because entry {from} was truncated',
  'promoted-a-learner': '{@node} promotes {@promoted} from learner to voter',
  'found-the-disk-of-another-node':
    '{@node} does not start, because its disk belongs to {@owner}; bring back its own disk, or an empty one',
  'found-a-lost-disk':
    '{@node} found that {@follower} lost entries that it had on disk, and does not count it until it has them again',
  'taught-a-lost-disk':
    '{@node} sends {@follower} the log again; its vote counts fully once it has entry {until}',
  'admitted-a-newcomer':
    '{@node} sends the newcomer {@follower} the log; its vote counts once it has entry {until}',
  'held-a-change-back': '{@node} holds a membership change back until {@behind} can vote',
  'refused-a-change': '{@node} refused a membership change: {text}',
  'removed-itself':
    '{@node} is no longer a voter, so it steps down and tells another voter to start an election',
  'took-a-snapshot':
    '{@node} took a snapshot up to entry {index}, and keeps the log after entry {base}',
  'sent-a-snapshot':
    '{@node} sends {@to} its snapshot up to entry {index}, because the entries that {@to} needs are compacted',
  'resumed-a-snapshot': '{@node} resumes sending the snapshot to {@to}, from item {offset}',
  'installed-a-snapshot': '{@node} installed a snapshot up to entry {index}, which {@from} sent',
  'let-a-read-wait': '{@node} lets a read wait, because no entry of term {term} is committed yet',
  'answered-reads-together': '{@node} answered reads together',
  'read-under-its-lease': '{@node} answered a read under its lease',
  'let-a-forwarded-read-wait': '{@node} lets a read wait until it has applied entry {index}',
  'answered-forwarded-reads': '{@node} answered forwarded reads',
  'answered-a-retry-from-the-session': '{@node} answered a retry from the session',
  'refused-an-expired-session': '{@node} refused an expired session',
  'let-time-go-on-for-a-deadline':
    '{@node} wrote the current time into the log, because a lease or a session expires',
  'left-requests-open': '{@node} gave up {open} {open?request|requests} without an answer',
  'refused-a-large-entry': '{@node} refused an entry that is too large',
  'refused-an-overload': '{@node} is overloaded, and refused a request',
  'refused-a-message': '{@node} refused a message: {reason}',
  'met-another-cluster':
    '{@node} refuses {@from}, which belongs to another cluster or was told other founders; empty the disk that is wrong, or correct the list of nodes',
  'changed-the-limits': '{@node} writes the limits of its own settings into the log',
  'waits-for-an-upgrade':
    '{@node} waits for {@member}, which is down or runs an older version; upgrade it, or remove it',
  'met-an-older-version': '{@node} refuses {@from}, which runs an older version; upgrade it',
  'answered-a-watch-in-parts': '{@node} answered a watch in parts',
  'cancelled-a-watch-of-a-compacted-revision': '{@node} cancelled a watch of a compacted revision',
  'leader-of-a-far-term': 'a leader’s message of a far term',
  'leader-of-another-cluster': 'a leader’s message of another cluster',
  'candidate-of-another-cluster': 'a RequestVote of another cluster',
  'why-malformed': 'malformed',
  'why-not-a-member': 'not a member',
  'why-of-another-cluster': 'of another cluster',
  'why-of-an-older-version': 'of an older version',
  'why-a-leap-in-terms': 'a leap in terms',
  'why-a-second-leader-of-the-term': 'a second leader of the term',
  'why-answers-a-message-that-was-never-sent': 'answers a message that was never sent',
  'why-contradicts-a-committed-entry': 'contradicts a committed entry',
  'why-a-damaged-snapshot': 'a damaged snapshot',
}

/** The sentences about single steps. */
const steps: Sentences = {
  'election-timeout': 'The election timer of {@node} expires',
  'is-no-voter': '{@node} is not a voter, so it starts no election',
  'hears-leader-again': '{@node} hears a leader again, so it starts no election',
  'requests-votes': '{@node} sends RequestVote for term {term} to {@peers}',
  'requests-pre-votes': '{@node} asks {@peers} whether they would vote for it',
  'would-vote': '{@node} would vote for {@peer}',
  'would-not-vote': '{@node} would not vote for {@peer}',
  'wins-pre-vote': 'Now {@node} has enough pre-votes, and starts an election in term {term}',
  'persists-vote':
    '{@node} receives RequestVote for term {term} from {@peer}, and writes its vote to disk',
  'votes-for': '{@node} votes for {@peers} in term {term}',
  'denies-vote': '{@node} does not vote for {@peers} in term {term}',
  'gets-vote': '{@node} gets the vote of {@peer}',
  'wins-election': 'Now {@node} has a majority, and is the leader of term {term}',
  'hears-higher-term': '{@node} learns of the higher term {term} from {@peer}, and steps down',
  'loses-quorum': '{@node} has heard no majority for an election timeout, so it steps down',
  'sends-timeout-now': '{@node} tells {@peers} to start an election at once',
  'sends-heartbeat': '{@node} sends a heartbeat to {@peers}',
  'gets-heartbeat': '{@node} receives a heartbeat from {@peer}',
  'one-entry': 'entry {index} ({command})',
  'some-entries': 'entries {from} to {to}',
  'sends-entries': '{@node} sends {entries} to {@peers}',
  'appends-entries': '{@node} appends {entries} from {@peer} to its log',
  'gets-entries': '{@node} receives {entries} from {@peer}',
  acknowledges: '{@node} has entry {index} on disk, and tells {@peers}',
  'hears-acknowledgement': '{@node} hears that {@peer} has entry {index} on disk',
  'log-is-empty': 'The log of {@node} is empty',
  'log-differs': 'The log of {@node} does not match at index {index}',
  'commits-and-answers':
    'That makes a majority, so {@node} commits the entry and answers {@clients}',
  'announces-commit': '{@node} tells {@peers} that entry {index} is committed',
  'hears-commit': '{@node} hears from {@peer} that entry {index} is committed',
  'probes-snapshot': '{@node} asks {@peers} which chunks of the snapshot are missing',
  'sends-chunk': '{@node} sends a chunk of its snapshot to {@peers}',
  'has-pieces': '{@node} has {count} {count?item|items} of the snapshot',
  'asks-confirmation': '{@node} asks {@peers} whether it is still the leader',
  'confirms-leader': '{@node} confirms that {@peer} is still the leader',
  'denies-leader': '{@node} does not confirm {@peer} as the leader',
  'asks-read-index': '{@node} asks {@peers} for the read index',
  'client-asks': '{@node} asks {@peer}: {request}',
  'gets-request': '{@node} receives a request from {@peer}: {request}',
  answers: '{@node} answers {@peers}',
  redirects: '{@node} tells {@peers} that {@leader} is the leader',
  'knows-no-leader': '{@node} tells {@peers} that it knows no leader',
  'session-opened': '{@peer} has opened a session for {@node}',
  'write-done': '{@node} hears that its write is done',
  'reads-value': '{@node} reads the value {value}',
  'reads-nothing': '{@node} hears that the key does not exist',
  'txn-done': '{@node} hears that its transaction is done',
  'txn-failed': '{@node} hears that its condition did not hold',
  'watch-idle': '{@node} hears that nothing has changed',
  'watch-events': '{@node} receives the changes up to revision {revision}',
  'watch-compacted': '{@node} hears that the old revisions are compacted',
  'members-changed': '{@node} hears that the membership has changed',
}

/** What the invariants and the judges say. */
const verdicts: Sentences = {
  'wrote-earlier-term': '{@node} wrote term {term} after term {before}',
  'restarted-in-earlier-term':
    '{@node} came back in term {term} after term {before} was on its disk',
  'term-went-back': '{@node} went from term {before} to {term}',
  'led-twice': '{@node} led term {term}, forgot it in a crash, and led it again',
  'two-leaders': '{@other} and {@node} both led term {term}',
  'leader-truncated': '{@node} led term {term} and truncated its log',
  'needless-truncation':
    '{@node} truncated entry {index} of term {term}, although its leader {@leader} has it',
  'entry-differs': '{@node} has another entry {index} of term {term} than the one seen first',
  'predecessor-differs':
    '{@node} has entry {index} of term {term} after an entry of term {before}, but elsewhere it follows an entry of term {other}',
  'compacted-another':
    '{@node} compacted its log up to entry {index} of term {term}, but others applied one of term {other}',
  'commit-went-back': 'The commit index of {@node} went back to {commit} in term {term}',
  'applied-another': '{@node} applied entry {index} of term {term}, others one of term {other}',
  'state-differs': '{@node} has another state after entry {index} than others had',
  'leader-incomplete':
    '{@node} led term {term} without entry {index}, which was committed in term {since}',
  'watches-complete':
    'Watches are complete: {answers} {answers?answer|answers} with {revisions} {revisions?revision|revisions}',
  'txn-not-judged': 'Linearizability was not judged: the checker cannot express transaction {id}',
  'watch-disordered': 'Watches: a watcher saw revisions out of order',
  'watchers-differ': 'Watches: two watchers saw revision {revision} differently',
  'watch-skipped': 'Watches: a watcher skipped revision {revision}: {change}',
  'watch-missed': 'Watches: a watcher did not see {change} at revision {revision}',
}

/** The labels and sentences of the lab's facts, in English. */
export const sentences: Sentences = { ...labels, ...marks, ...steps, ...verdicts }

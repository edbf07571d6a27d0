import type { Configuration } from '../core/configuration.ts'
import type { Mark } from '../core/marks.ts'

type Membership = Pick<Configuration, 'voters' | 'outgoing' | 'learners'>

/** A field of a mark's data as text. */
type Said = (field: string) => string

/** What follows the name of the node, by mark. Other marks read as they are. */
const texts: Readonly<Partial<Record<Mark, (said: Said, data: unknown) => string>>> = {
  'asked for pre-votes': (said) =>
    `asks the others whether they would vote for it in term ${said('term')}`,
  'lost a pre-vote': (said) =>
    `stays in term ${said('term')}, because no majority would vote for it`,
  'ignored a candidate': (said) =>
    `ignored the candidate ${said('candidate')}, because it hears its leader`,
  'started an election': (said) => `starts an election in term ${said('term')}`,
  'became leader': (said) =>
    `became leader of term ${said('term')} (votes ${said('votes').replaceAll(',', ', ')})`,
  'stepped down': (said) => `stepped down as leader and follows in term ${said('term')}`,
  'heard no majority': () => 'heard no majority for an election timeout',
  'lost an election': (said) => `lost the election of term ${said('term')}`,
  'ran out of votes in time': (said) => `got no majority in term ${said('term')} in time`,
  'needs all votes': (said) =>
    said('missing') === ''
      ? 'cannot lead, because the disks of a majority are blank; bring their disks back'
      : `needs the votes of all, because some voters have no log; it waits for ${said('missing').replaceAll(',', ', ')}`,
  'refused a stale log': (said) =>
    `refused to vote for ${said('candidate')}, whose log is older than its own`,
  'refused a second vote': (said) =>
    `refused to vote for ${said('candidate')}: it has voted already in term ${said('term')}`,
  'entered a joint configuration': (_, data) =>
    `enters a joint configuration, in which two majorities must agree: ${membersText(data as Membership)}`,
  'left a joint configuration': (_, data) =>
    `leaves the joint configuration; the members are ${membersText(data as Membership)}`,
  'changed its configuration': (_, data) => `has new members: ${membersText(data as Membership)}`,
  'fell back to an earlier configuration': (said) =>
    `returns to the members of entry ${said('index')}, because entry ${said('from')} was cut`,
  'promoted a learner': (said) =>
    `gives a vote to ${said('promoted').replaceAll(',', ', ')}, which has nearly the whole log`,
  'found the disk of another node': (said) =>
    `does not start, because its disk belongs to ${said('owner')}; bring back its own disk, or an empty one`,
  'found a lost disk': (said) =>
    `found that ${said('follower')} lost entries that it had on disk, and counts it no more until it learns them again`,
  'taught a lost disk': (said) =>
    `sends ${said('follower')} the log again; its vote counts fully once it has entry ${said('until')}`,
  'refused a change': (said) => `refused a change of the members: ${said('text')}`,
  'removed itself': () =>
    'has no vote any more, so it steps down and tells another voter to start an election',
  'truncated its log': (said) =>
    said('from') === said('to')
      ? `cut entry ${said('from')} from its log`
      : `cut entries ${said('from')} to ${said('to')} from its log`,
  'took a snapshot': (said) =>
    `took a snapshot up to entry ${said('index')}, and keeps the log after entry ${said('base')}`,
  'sent a snapshot': (said) =>
    `sends ${said('to')} a snapshot up to entry ${said('index')}, because its log has lost the entries before`,
  'resumed a snapshot': (said) =>
    `continues to send the snapshot to ${said('to')}, from item ${said('offset')}`,
  'installed a snapshot': (said) =>
    `installed a snapshot up to entry ${said('index')}, which ${said('from')} sent`,
  'found its disk stalled': (said) =>
    `found that its disk stalled; entries that wait for the disk: ${said('unsynced')}`,
  'began a leadership transfer': (said) =>
    `transfers leadership to ${said('to')} and takes no proposals`,
  'gave up a leadership transfer': (said) =>
    `still leads, and gave up the transfer to ${said('to')}`,
  'stepped down for its stalled disk': (said) =>
    `steps down, because its disk still writes nothing; entries that wait for the disk: ${said('unsynced')}`,
  'let a read wait': (said) =>
    `lets a read wait, because no entry of term ${said('term')} is committed yet`,
  'left requests open': (said) =>
    `gave up ${count(Number(said('open')), 'request')} without an answer`,
  'met another cluster': (said) =>
    `refuses ${said('from')}, which belongs to another cluster or was told other founders; empty the disk that is wrong, or correct the list of nodes`,
  'changed the limits': () => 'writes the limits of its own settings into the log',
  'waits for an upgrade': (said) =>
    `waits for ${said('member')}, which is down or runs an older version; upgrade it, or remove it`,
  'met an older version': (said) =>
    `refuses ${said('from')}, which runs an older version; upgrade it`,
  'refused a message': (said) => `refused a message: ${said('reason')}`,
  'missed its leader': (said) => `lost its connection to the leader ${said('leader')}`,
  'refused a rival': (said) =>
    `refused to vote for ${said('candidate')}, because its own name comes first`,
  'rejected an append': (said) =>
    `refused entries of ${said('from')}, because its own log differs at entry ${said('prevIndex')}`,
  'committed an older term through its own': () =>
    'committed entries of earlier terms with one of its own term',
  'read under its lease': () => 'answered a read under its lease',
  'let a forwarded read wait': (said) =>
    `lets a read wait until it has applied entry ${said('index')}`,
  'let time go on for a deadline': () =>
    'wrote the current time into the log, because a lease or a session ends',
}

/** A mark as a sentence without its subject: 'became leader of term 4 (votes n1, n2)'. */
export function markText(name: string, data: unknown): string {
  const text = texts[name as Mark]
  if (text === undefined || typeof data !== 'object' || data === null) return name
  const fields = new Map<string, unknown>(Object.entries(data))
  return text((field) => String(fields.get(field)), data)
}

/** 'n1, n2, n3; before n1, n2; learners n4'. */
export function membersText({ voters, outgoing, learners }: Membership): string {
  const parts = [voters.join(', ')]
  if (outgoing.length > 0) parts.push(`before ${outgoing.join(', ')}`)
  if (learners.length > 0) parts.push(`learners ${learners.join(', ')}`)
  return parts.join('; ')
}

function count(n: number, noun: string): string {
  return `${n} ${noun}${n === 1 ? '' : 's'}`
}

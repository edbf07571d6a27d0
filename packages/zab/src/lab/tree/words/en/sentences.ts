import type { Sentences } from '@lockstep/sim'
import { sentences as ofZab } from '../../../words/en/sentences.ts'

/** The facts of the lab in English. */
export const sentences: Sentences = {
  ...ofZab,

  // The pictures.
  znodes: 'znodes',
  'more-znodes': 'and {hidden} more',
  ephemeral: 'ephemeral, session {session}',
  sessions: 'Sessions',
  session: 'session {session}',
  connected: '{@client}, here',
  watches: 'Watches',
  watcher: '{@client}',
  'with-watch': '{call}, watch',
  missed: 'events missed',
  'log-open': 'open',
  'log-move': 'move',
  'log-close': 'close',
  'log-read': 'read',

  // Verdicts.
  overtaken: '{@client} wrote {data} last, and an earlier write took effect after that',
  'lacks-write': 'An answer of transaction {zxid} lacks {data}, which transaction {written} wrote',
  'one-history': 'One history: {reads} {reads?read|reads}',
  'no-event': '{@client} read {data} at {path} before its watch event arrived',
  'events-first': 'Events before states: {watches} {watches?watch|watches}',

  // Operations, notes and errors.
  'usage-alive': 'alive PATH DATA, for an ephemeral znode',
  'op-after-event': '{op}, after an event',
  'op-no-node': 'missing',
  'op-node-exists': 'exists already',
  'op-not-empty': 'has children',
  'txn-disk-lost': 'a disk was lost',
  'txn-writes': '{writes|, }',
  'txn-close': 'session {id} ends',
  'txn-open': 'session {id} begins',
  'txn-move': 'session {id} moves',
  'txn-read': 'read {path}',
  'txn-refused': 'refused',
}

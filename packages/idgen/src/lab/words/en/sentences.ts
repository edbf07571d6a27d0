import type { Sentences } from '@lockstep/sim'

/** What the lab reports, by code. */
export const sentences: Sentences = {
  // Participants.
  generator: 'Generator {number}',
  database: 'Database',
  'lease-store': 'Lease store',
  name: '{@node}',

  // Messages.
  id: 'ID {id}',
  ids: '{count} IDs',
  error: 'error',
  'lease-request': 'lease?',
  'none-free': 'none free',
  release: 'release',
  renew: 'renew',
  'segment-request': 'next segment',
  'read-bound': 'read bound',
  bound: 'bound {bound}',
  'raise-bound': 'bound={bound}',
  untrusted: 'unverified counter',

  // Pictures.
  unused: 'unused',
  timestamp: 'timestamp',
  turn: 'turn',
  'worker-id': 'worker ID',
  sequence: 'sequence',
  random: 'random',
  version: 'version',
  'counter-and-random': 'counter and random',
  variant: 'variant',
  'made-at': 'made when its clock showed {clock} ms',
  clock: 'clock',
  mark: 'high-water mark',
  worker: 'worker {worker}',
  lease: 'worker {worker}: {@node}',
  'double-buffer': 'Double buffer',
  'current-segment': 'current',
  'next-segment': 'next',
  'no-segment': 'empty',
  left: '{count} left',
  issued: 'Issued IDs',
  counter: 'Counter',
  granted: 'Granted segments',
  bounds: 'Upper bound',
  'last-insert': 'Index pages that the last insert wrote',
  pages: '{written} of {pages}',

  // Events.
  'became-worker': '{@node} now has worker ID {workerId}',
  'lost-worker': '{@node} gives up worker ID {workerId}',
  'leased-out': 'Worker ID {workerId} is leased to {@holder}',
  loaded: '{@node} has loaded a segment',
  evicted: '{@node} is full, and evicts a key',
  'wrote-pages':
    '{@node} writes {touched} of {leaves} index pages for {keys} UUIDs of version {version}',
  'waited-for-clock': '{@node} has waited for its clock to catch up',
  'waited-for-mark': '{@node} has waited for its high-water mark to be saved',
  'refused-behind': '{@node} rejects a request, because its clock is behind',
  'refused-exhausted': '{@node} rejects a request, because no worker ID is free',
  'refused-unavailable': '{@node} rejects a request, because a service has not responded',
  'refused-expired': '{@node} rejects a request, because its lease has expired',
  'refused-risky': '{@node} rejects a request, because the server is set up to lose writes',

  // Verdicts.
  unique: 'Unique: {count} {count?ID|IDs}',
  ordered: 'In order: {count} {count?ID|IDs}',
  unordered: 'Not in order: {@node} issued {id} after {before}',
  'both-issued': 'Not unique: {@nodes} both issued {id}. Duplicates: {duplicates} of {count} IDs',
  'issued-twice': 'Not unique: {@node} issued {id} twice. Duplicates: {duplicates} of {count} IDs',
  'issued-after-restart':
    'Not unique: {@node} issued {id} again after a restart. Duplicates: {duplicates} of {count} IDs',
  'unread-ids': 'Unknown: {count} IDs came without their layout or their worker ID',
  'too-many-pages': 'Too many pages: an insert of {count} UUIDs of version 7 touched {touched}',
  'page-cost': '{pages} index pages with version {version}',
  'page-costs': 'An insert touches {costs}',

  // Operations, notes and errors.
  'note-leased': '{n} leased',
  'note-at': 'at {n}',
  'note-left': '{n} left',
  'note-requests': '{n} {n?request|requests}',
  'note-worker': 'worker {n}',
  'note-pages': '{n} pages',
  'note-bound': 'bound {n}',
  'note-next': 'next {n}',
  'kind-counter': 'counter',
  'kind-segment': 'segment',
  'kind-snowflake': 'snowflake',
  usage:
    'expected: next COUNT snowflake|segment|counter NODE, or insert COUNT v4|v7 NODE, such as next 3 snowflake n1, with a count from {least} to {most}',
  'op-next': 'next {n} {kind} of {node}',
  'op-insert': 'insert {n} UUIDs of version {version} by {node}',
  'op-cost': '{n} of {all} pages touched, {share} % full',
}

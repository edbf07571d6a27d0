/** The interesting states that a server notes in the trace; each is a verb whose subject is the server. */
export const marks = [
  'started an election',
  'changed its vote',
  'joined a later round',
  'chose a leader',
  'proposed an epoch',
  'accepted an epoch',
  'synchronized a follower',
  'truncated its history',
  'installed a snapshot',
  'kept its history',
  'took a snapshot',
  'became leader',
  'became up to date',
  'left its leader',
  'stopped leading',
  'began to queue requests',
  'left requests open',
  'refused a message',
  'refused a follower',
  'met another ensemble',
  'found a lost disk',
] as const

/** The name of such a state. */
export type Mark = (typeof marks)[number]

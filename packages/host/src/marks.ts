/** The named events that the host adds to a node's trace, besides the marks of its process. */
export const hostMarks = [
  'reached a peer',
  'lost a peer',
  'parted from a peer',
  'refused a link',
  'was refused a link',
  'closed a silent link',
  'had its links silenced',
  'could not send a message',
] as const

/** One of `hostMarks`. */
export type HostMark = (typeof hostMarks)[number]

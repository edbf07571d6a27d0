/** The named events that the store records in the trace, in addition to Raft's. */
export const storeMarks = [
  'answered a watch in parts',
  'cancelled a watch of a compacted revision',
] as const
export type StoreMark = (typeof storeMarks)[number]

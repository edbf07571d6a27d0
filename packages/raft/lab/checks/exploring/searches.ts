import type { NodeId } from '@lockstep/process'
import type { Bounds, NamedSearch, SetupEvent } from '@lockstep/sim'
import { electionTimer } from '#library/core/election/elections'
import type { RaftLabConfig } from '../../model/work.ts'

type Search = NamedSearch<RaftLabConfig>
type Setup = readonly SetupEvent[]

function atLeader(name: string, ...without: readonly NodeId[]): SetupEvent {
  return { do: 'request', node: 'n1', name, without }
}

/** n1 leads term 1. */
const led: Setup = [{ do: 'timeout', node: 'n1', timer: electionTimer }]
const withSession: Setup = [...led, atLeader('open a session')]
/** Only n1 has entry 2. */
const ahead: Setup = [...led, atLeader('open a session', 'n2', 'n3')]
/** Entry 2 is committed without n3. */
const lagging: Setup = [...led, atLeader('open a session', 'n3')]

/** n2 wins term 2, and n1 does not notice. */
const deposed = { do: 'timeout', node: 'n2', timer: electionTimer, without: ['n1'] } as const
/** n2 wins term 2, and no other node gets its first entry. */
const electedInVain: SetupEvent = {
  do: 'timeout',
  node: 'n2',
  timer: electionTimer,
  losing: ['AppendEntries'],
}

/** Only the named faults, timers and requests follow the setup. */
function after(setup: Setup, bounds: Bounds, config: Search['config'] = {}): Search {
  const timers = { bootstraps: 0, elections: 0, heartbeats: 0, otherTimers: 0 }
  return { setup, bounds: { terms: 1, ...timers, changes: 0, lostDisks: 0, ...bounds }, config }
}

/** One more leader after the first. */
const failover: Bounds = { terms: 2, elections: 1 }
const twoFailovers: Bounds = { terms: 3, elections: 2 }
/** Candidates compete for term 2. */
const rivals: Bounds = { terms: 2, elections: 3 }
const read: Bounds = { writes: 1, gets: 1 }

const compacting = { snapshotEntries: 1, keepEntries: 0 }
const oneByOne = { batchEntriesMax: 1, inFlightMessagesMax: 1, coalesceAppends: false }

/** The default searches of Raft. Each combines a few kinds of events, so that it ends within seconds. */
export const searches: Readonly<Record<string, Search>> = {
  bootstrap: {
    bounds: { rivalBootstraps: 1, elections: 1, heartbeats: 0, changes: 0, cuts: 1 },
  },
  'lone-founder': {
    bounds: { nodes: 2, bootstraps: Infinity, elections: 1, heartbeats: 1 },
    config: { voters: 1 },
  },

  votes: after(led, { ...rivals, crashes: 1, stalls: 1 }),
  'late-votes': after(led, { terms: 3, elections: 3, delays: 1 }),
  'compacted-votes': after(lagging, { ...rivals, crashes: 1, cuts: 1 }, compacting),
  'pre-votes': after(lagging, { ...rivals, overlaps: 1 }, { preVote: true, checkQuorum: true }),
  transfer: after(led, { ...failover, transfers: 1, writes: 1, overlaps: 1 }),

  syncs: after(led, { ...failover, writes: 1, crashes: 1, stalls: 1 }),
  'diverging-logs': after(led, { ...twoFailovers, writes: 1, cuts: 1 }),
  'figure-8': after(
    [...ahead, electedInVain],
    { terms: 4, elections: 2, heartbeats: 1, cuts: 1, partitions: 2 },
    oneByOne,
  ),
  'duplicated-appends': after(withSession, {
    writes: 2,
    heartbeats: 1,
    duplicates: 1,
    partitions: 1,
  }),
  'late-appends': after(ahead, { ...twoFailovers, heartbeats: 1, delays: 1, partitions: 2 }),

  snapshots: after(
    lagging,
    { ...failover, writes: 1, heartbeats: 1, partialWrites: 1, partitions: 2 },
    compacting,
  ),
  'duplicated-snapshots': after(
    lagging,
    { writes: 2, heartbeats: 1, duplicates: 1, partitions: 1 },
    compacting,
  ),

  retries: after(withSession, { ...failover, writes: 1, repeats: 1, overlaps: 1 }),
  reads: after(
    [...withSession, atLeader('get x')],
    { ...failover, ...read, cuts: 1 },
    { commitDelayMs: 10 },
  ),
  'overlapping-reads': after(withSession, { writes: 1, gets: 2, overlaps: 1, partitions: 1 }),
  'reads-in-minority': after([...withSession, { ...deposed, without: ['n1', 'n5'] }], {
    nodes: 5,
    terms: 2,
    ...read,
  }),
  'reads-and-lost-disk': after([...withSession, deposed], { terms: 2, ...read, lostDisks: 1 }),

  'two-changes': after(led, { ...failover, changes: 2 }),
  'changes-of-four': after([...led, atLeader('remove n4', 'n2', 'n3', 'n4'), electedInVain], {
    nodes: 4,
    terms: 3,
    elections: 1,
    changes: 1,
    heartbeats: 1,
    partitions: 2,
  }),
  'joint-change': after(led, { ...failover, jointChanges: 1, lostDisks: 1, cuts: 1 }),

  'lost-disk': after(led, { ...failover, writes: 1, heartbeats: 1, lostDisks: 1 }),
  'lost-disk-and-change': after(led, { ...failover, changes: 1, lostDisks: 1 }),
  'change-by-deposed-leader': after([...led, deposed], {
    terms: 3,
    elections: 1,
    changes: 1,
    lostDisks: 1,
  }),
  'two-voters': after(led, {
    nodes: 2,
    terms: 2,
    elections: 2,
    heartbeats: 2,
    changes: 1,
    lostDisks: 1,
  }),
  'third-voter': after(led, { ...failover, learners: 1, changes: 1, lostDisks: 1 }, { voters: 2 }),
  'half-log': after(
    withSession,
    { writes: 1, heartbeats: 2, lostDisks: 1, cuts: 1, partialWrites: 1, partitions: 1 },
    { ...oneByOne, snapshotEntries: 4, keepEntries: 0 },
  ),
}

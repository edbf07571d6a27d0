import type { Milliseconds, TimedFault } from '@lockstep/process'
import { type Flaw, nodeIds, type ScriptedOperation } from '@lockstep/sim'
import { figure2 as lessonConfig } from '../lessons/steady.ts'
import type { LabOp } from '../model/operations.ts'
import { diskFlawScenarios } from './disk-flaw-scenarios.ts'

type FlawScenario = NonNullable<Flaw['where']>

/** The settings of the paper, in a cluster that bootstraps like a real one. */
const figure2 = { ...lessonConfig, foundedBy: 'all' } as const

const healMs: Milliseconds = 5000
/** Rival leaders need more time. */
const rivalHealMs: Milliseconds = 8000

/** One fault after another at even intervals, until the faults end. */
function periodically<Item>(everyMs: Milliseconds, fault: (turn: number) => Item): readonly Item[] {
  return Array.from({ length: Math.ceil(healMs / everyMs) - 1 }, (_, turn) => fault(turn))
}

/** Partitions the current leader off, alone or with `companions` other nodes in turn. Clients reach both sides. */
function leadersCutOff(
  nodes: number,
  everyMs: Milliseconds,
  forMs: Milliseconds,
  companions = 0,
): readonly TimedFault[] {
  const ids = nodeIds(nodes)
  return periodically(everyMs, (turn) => {
    const others = Array.from({ length: companions }, (_, i) => ids[(turn + i) % nodes] ?? '')
    const groups = [ids, ['@leader', ...others]]
    return { do: 'partition', groups, at: everyMs * (turn + 1), for: forMs }
  })
}

/** Operations on single keys only. */
const singleKeys = { clients: 8, timeoutMs: 3500, severalShare: 0 }

/** Three voters, two empty nodes, and an administrator who changes the members all the time. */
const membershipChurn = {
  nodes: 5,
  work: {
    clients: 6,
    operations: 90,
    thinkMs: 80,
    timeoutMs: 3500,
    keys: 2,
    voters: 3,
    changes: 24,
    changeShare: 1,
    severalShare: 0,
  },
  config: { voters: 3, preVote: true, checkQuorum: true, pipelineMax: 4 },
} as const

/**
 * Two leaders that change the same configuration. In each round the leader of four voters is cut off, while
 * all nodes are asked for a change. The others elect a second leader. Soon that leader is cut off too,
 * together with one other node, and all nodes are asked for a change again.
 *
 * Messages are slow, so the fourth node has often voted already but received no entry yet. Together with the
 * first leader it is a majority of the members that this leader knows. The two others are a majority of the
 * members that they know. Between the rounds all nodes become members again.
 */
const rivalLeaders: FlawScenario = rivalry({ isolatedMs: 350, splitMs: 500, healedMs: 700 })

function rivalry(span: {
  readonly isolatedMs: Milliseconds
  readonly splitMs: Milliseconds
  readonly healedMs: Milliseconds
}): FlawScenario {
  const { isolatedMs, splitMs, healedMs } = span
  const ids = nodeIds(4)
  const faults: TimedFault[] = []
  const script: ScriptedOperation<LabOp>[] = []
  // Each request has its own client, so no request waits for another's response.
  const requestChanges = (at: Milliseconds, type: 'remove' | 'add-voter'): void => {
    for (const id of ids) {
      script.push([script.length, at, { type: 'change', change: { steps: [{ type, id }] } }])
    }
  }
  const roundMs = isolatedMs + splitMs + healedMs
  const rounds = Math.floor((rivalHealMs - 600) / roundMs)
  for (let round = 0; round < rounds; round++) {
    const isolatedAt = 600 + round * roundMs
    const splitAt = isolatedAt + isolatedMs
    const healedAt = splitAt + splitMs
    const companion = ids[round % ids.length] ?? ''
    faults.push(
      { do: 'partition', groups: [ids, ['@leader']], at: isolatedAt, for: isolatedMs },
      { do: 'partition', groups: [ids, ['@leader', companion]], at: splitAt, for: splitMs },
    )
    requestChanges(isolatedAt + 60, 'remove')
    for (const after of [0, 50, 100, 150]) requestChanges(splitAt + after, 'remove')
    for (const after of [100, 250, 400, 550]) requestChanges(healedAt + after, 'add-voter')
  }
  return {
    nodes: 4,
    work: { script, timeoutMs: 1000 },
    config: {
      preVote: true,
      checkQuorum: true,
      electionTimeoutMinMs: 200,
      electionTimeoutMaxMs: 300,
      heartbeatMs: 50,
      attemptTimeoutMs: 150,
    },
    net: { delayMinMs: 30, delaySpreadMs: 10, tailShare: 0 },
    disk: { syncMinMs: 1, syncSpreadMs: 4 },
    faults,
    healMs: rivalHealMs,
  }
}

/** Each leader appends entries that nobody receives, and stays cut off until the next one is (figure 8). */
const leaderAfterLeader: FlawScenario = {
  work: { ...singleKeys, operations: 120, thinkMs: 50, keys: 2 },
  config: {
    ...figure2,
    batchEntriesMax: 1,
    coalesceAppends: false,
    inFlightMessagesMax: 1,
    electionTimeoutMinMs: 100,
    electionTimeoutMaxMs: 300,
    heartbeatMs: 30,
  },
  net: { delaySpreadMs: 20, tailShare: 0 },
  disk: { syncMinMs: 1, syncSpreadMs: 60 },
  faults: leadersCutOff(3, 200, 240),
}

/** Leaders crash in turn. Each must find out which entries its predecessor committed. */
const leadersCrash: FlawScenario = {
  ...leaderAfterLeader,
  config: { ...leaderAfterLeader.config, reads: 'index' },
  faults: periodically(300, (turn) => ({
    do: 'crash',
    node: '@leader',
    at: 300 * (turn + 1),
    for: 100,
  })),
}

/** Two nodes at a time lose power, and with it all writes that their disks had not finished. */
const powerFails: FlawScenario = {
  work: { ...singleKeys, operations: 80, thinkMs: 50, keys: 2 },
  config: figure2,
  disk: { syncMinMs: 20, syncSpreadMs: 60, loseAll: 1 },
  faults: [0, 1].flatMap((next) =>
    periodically(400, (turn) => ({
      do: 'crash',
      node: nodeIds(3)[(turn + next) % 3] ?? '',
      at: 400 * (turn + 1),
      for: 15,
    })),
  ),
}

/**
 * One node is cut off and misses entries. Another one loses its disk, and the third one is cut off. So
 * the first two may elect a leader that lacks entries. Before the next disk is lost, the node has time to
 * learn the log again.
 */
const lostDisks: FlawScenario = {
  work: { ...singleKeys, operations: 120, thinkMs: 40, keys: 2 },
  config: { ...figure2, preVote: true, electionTimeoutMaxMs: 200 },
  disk: { syncMinMs: 1, syncSpreadMs: 4 },
  faults: periodically(1700, (turn) => 1700 * (turn + 1)).flatMap((at, turn) => {
    const [lagging = '', wiped = '', third = ''] = [0, 1, 2].map(
      (next) => nodeIds(3)[(turn + next) % 3],
    )
    return [
      { do: 'isolate', node: lagging, at: at - 300, for: 300 },
      { do: 'crash', node: wiped, at: at - 10 },
      { do: 'isolate', node: third, at: at - 5, for: 500 },
      { do: 'restart', node: wiped, wipe: true, at },
    ]
  }),
}

/**
 * In some runs n1 leads when it is cut off. The others elect a new leader. Then n2 loses its disk, and
 * with it that vote, and meets only n1.
 */
const forgottenVote: FlawScenario = {
  work: { ...singleKeys, operations: 160, thinkMs: 120, keys: 1 },
  config: { ...figure2, reads: 'index' },
  disk: { syncMinMs: 1, syncSpreadMs: 4 },
  faults: [
    { do: 'partition', groups: [nodeIds(3), ['n1']], at: 700, for: 900 },
    { do: 'lose-disk', node: 'n2', at: 1550, for: 100, ifSpare: true },
    { do: 'partition', groups: [nodeIds(3), ['n3']], at: 1600, for: 1000 },
  ],
}

/** A node starts from the disk of another cluster, and then the leader crashes. */
const foreignDisk: FlawScenario = {
  work: { ...singleKeys, operations: 60, thinkMs: 200, keys: 2 },
  config: figure2,
  faults: [
    { do: 'swap-disk', node: 'n1', at: 700, for: 100, ifSpare: true },
    { do: 'crash', node: '@leader', at: 1000, for: 500 },
  ],
}

/** An outsider forges a member's messages, to each node in turn. */
const forger: FlawScenario = {
  work: { ...singleKeys, operations: 20, thinkMs: 40, keys: 2 },
  faults: periodically(500, (turn) => ({
    do: 'intrude' as const,
    stranger: 'leader-of-a-far-term',
    from: nodeIds(3)[(turn + 1) % 3] ?? '',
    to: nodeIds(3)[turn % 3] ?? '',
    at: 500 * (turn + 1),
  })),
}

/** Scenarios for the flaws that show very rarely in other scenarios, by the names of the flaws. */
export const flawScenarios: Readonly<Record<string, FlawScenario>> = {
  ...diskFlawScenarios,
  'count-lost-disks': lostDisks,
  'forget-lost-disk': lostDisks,
  'trust-any-cluster': foreignDisk,
  'teach-before-commit': forgottenVote,
  'confirm-without-log': forgottenVote,
  'believe-any-term': forger,
  // Nodes crash so soon after each other that disks rarely finish a vote between the crashes. The first
  // leader needs all votes, so it gets some time.
  'vote-without-sync': {
    work: { ...singleKeys, operations: 40, thinkMs: 50, keys: 2 },
    config: {
      ...figure2,
      electionTimeoutMinMs: 100,
      electionTimeoutMaxMs: 300,
      heartbeatMs: 40,
    },
    net: { tailShare: 0.2, tailMs: 50 },
    disk: { syncMinMs: 30, syncSpreadMs: 40, loseAll: 1 },
    faults: periodically(60, (turn) => ({
      do: 'crash' as const,
      node: nodeIds(3)[turn % 3] ?? '',
      at: 60 * (turn + 1),
      for: 15,
    })).slice(12),
  },
  'ack-before-sync': powerFails,
  'count-own-before-sync': powerFails,
  'no-log-match': leaderAfterLeader,
  'commit-older-term': leaderAfterLeader,
  'read-before-own-commit': leadersCrash,
  // A leader is cut off together with its readers, and nothing tells it that the others elect a new one.
  'stale-read-index': {
    work: { ...singleKeys, operations: 240, thinkMs: 60, keys: 1 },
    config: { ...figure2, reads: 'index', attemptTimeoutMs: 50 },
    net: { delaySpreadMs: 2, tailShare: 0 },
    faults: leadersCutOff(3, 900, 600),
  },
  // The same with one of four followers, which serves reads too.
  'confirm-by-any-follower': {
    nodes: 5,
    work: { ...singleKeys, operations: 240, thinkMs: 60, keys: 1 },
    config: { ...figure2, reads: 'index', readsFrom: 'any', attemptTimeoutMs: 50 },
    net: { delaySpreadMs: 2, tailShare: 0 },
    faults: leadersCutOff(5, 900, 600, 1),
  },
  // A leader is cut off together with its readers, and notices this later than the others.
  'lease-with-drift': {
    work: { ...singleKeys, operations: 240, thinkMs: 60, keys: 1 },
    config: {
      reads: 'lease',
      checkQuorum: true,
      preVote: false,
      clockDriftMax: 0.8,
      electionTimeoutMinMs: 150,
      electionTimeoutMaxMs: 400,
      heartbeatMs: 100,
      attemptTimeoutMs: 50,
    },
    net: { delaySpreadMs: 2, tailShare: 0 },
    clocks: { skewMs: 100, drift: 0.1 },
    faults: leadersCutOff(3, 900, 600),
  },
  // A leader is cut off for a moment, so its connections close. Then it is cut off again, and its lease still runs.
  'forget-under-lease': {
    work: { ...singleKeys, operations: 240, thinkMs: 40, keys: 1 },
    config: {
      reads: 'lease',
      checkQuorum: true,
      preVote: true,
      electionTimeoutMinMs: 300,
      electionTimeoutMaxMs: 500,
      heartbeatMs: 100,
      attemptTimeoutMs: 50,
    },
    net: { delaySpreadMs: 2, tailShare: 0, hangUps: true },
    disk: { syncMinMs: 1, syncSpreadMs: 4 },
    faults: periodically(900, (turn) => 900 * (turn + 1)).flatMap((at) => [
      { do: 'partition', groups: [nodeIds(3), ['@leader']], at, for: 30 },
      { do: 'partition', groups: [nodeIds(3), ['@leader']], at: at + 36, for: 400 },
    ]),
  },
  // Each entry is followed by a snapshot, and copies of old snapshots arrive late.
  'install-older-snapshot': {
    work: { ...singleKeys, clients: 6, operations: 150, thinkMs: 30, keys: 1 },
    config: { snapshotEntries: 1, keepEntries: 0, batchEntriesMax: 2 },
    net: { delaySpreadMs: 10, tailShare: 0.2, loss: 0.05, duplicate: 0.3 },
    faults: {
      everyMs: 250,
      kinds: { isolate: 3, 'cut-one-way': 3, cut: 3, crash: 1 },
      settings: false,
    },
  },
  // A node that was cut off needs a snapshot, because no log keeps old entries. Soon it loses power.
  'install-beside-log': {
    work: { ...singleKeys, operations: 120, thinkMs: 30, keys: 2 },
    config: { snapshotEntries: 4, keepEntries: 0 },
    disk: { syncMinMs: 5, syncSpreadMs: 30, loseAll: 1 },
    faults: { everyMs: 150, kinds: { isolate: 3, crash: 4 }, settings: false },
  },
  // Changes follow each other quickly, and the leader has at most two other nodes to commit them.
  'change-before-settled': {
    ...membershipChurn,
    work: { ...membershipChurn.work, operations: 40, thinkMs: 20, changes: 80, setShare: 0.1 },
    config: {
      ...membershipChurn.config,
      electionTimeoutMinMs: 150,
      electionTimeoutMaxMs: 225,
      attemptTimeoutMs: 50,
    },
    faults: leadersCutOff(5, 225, 180, 2),
  },
  'change-before-own-commit': rivalLeaders,
  // Many clients compare and write the same few keys at once, without any other fault.
  'txn-not-atomic': {
    work: { clients: 8, operations: 80, thinkMs: 20, timeoutMs: 3500, keys: 2, severalShare: 1 },
    config: { pipelineMax: 4 },
    faults: [],
  },
  // Nodes restart with other limits, and the history grows longer than the tight limit.
  'limits-from-settings': {
    work: { clients: 4, operations: 60, thinkMs: 30, timeoutMs: 3500, keys: 2, severalShare: 1 },
    config: { limitsChange: true },
    faults: { everyMs: 400, kinds: { crash: 1, stop: 1 }, settings: false },
  },
  // Each change replaces a whole set of members, and the leader is cut off during the change.
  'one-majority-of-two': {
    ...membershipChurn,
    work: { ...membershipChurn.work, thinkMs: 60, changes: 80, setShare: 1 },
    config: {
      ...membershipChurn.config,
      electionTimeoutMinMs: 100,
      electionTimeoutMaxMs: 150,
      attemptTimeoutMs: 50,
    },
    disk: { syncMinMs: 5, syncSpreadMs: 5 },
    faults: leadersCutOff(5, 200, 160),
  },
  'snapshot-without-configuration': {
    ...membershipChurn,
    config: { ...membershipChurn.config, snapshotEntries: 4, keepEntries: 0 },
    disk: { syncMinMs: 5, syncSpreadMs: 30 },
    faults: {
      everyMs: 200,
      kinds: { crash: 4, isolate: 3, partition: 3, 'cut-one-way': 1 },
      settings: false,
    },
  },
}

import type { TimedFault } from '@lockstep/process'
import { agreement, type NodeOperation } from '@lockstep/sim'
import { paxos } from '../cards/replication.ts'
import type { Challenge } from '../../../challenge.ts'
import { protocolChallenge } from '../../../kinds/protocol-challenge.ts'
import { resultTypes } from '../../../kinds/result-type.ts'
import {
  partition,
  available,
  crash,
  cut,
  delay,
  longMs,
  lose,
  withLateHeal,
  powerLoss,
  scenariosOf,
  stall,
  twoDown,
} from '../../scenarios.ts'

const { steady, fastSync, chaotic } = scenariosOf(paxos, {
  nodes: 3,
  timeoutMs: 20_000,
  quietMs: 500,
})
const propose = (node: string, value: string) => ({ type: 'Propose', node, value })
const rivals = [
  [0, 100, propose('n1', 'A')],
  [1, 500, propose('n2', 'B')],
] as const
/** Only n1 accepts A. Then n2 and n3 choose B. */
const halfAccepted = [...cut('n1', ['n2', 'n3'], 165, 1_000), ...cut('n2', ['n1'], 400, 1_999)]
const thirdProposal = (node: string, first: string) =>
  steady(
    [[0, 100, propose('n1', first)], rivals[1], [2, 1_100, propose(node, 'C')]],
    [...halfAccepted, crash('n1', 350), partition(['n1 n3', 'n2'], 1_000, 1_999)],
  )

/** n2 promises `first`, serves all of `second`, and only then gets the Accept of `first`. */
const delayedAccept = (first: string, second: string) => ({
  scenario: fastSync(
    [
      [0, 100, propose(first, 'A')],
      [1, 400, propose(second, 'B')],
    ],
    [partition([first, second], 0, 1_999), ...lose(first, ['n2'], 155, 1_300)],
  ),
})

/** The ways in which n2 can forget a promise, each with the time at which the matching Accept is sent. */
const promiseLosses = [
  { loss: [crash('n2', 550)], acceptAt: 455 },
  { loss: powerLoss(['n2'], 300, 550), acceptAt: 455 },
  { loss: powerLoss(['n2'], 300, 750), acceptAt: 655 },
]
type PromiseLoss = (typeof promiseLosses)[number]

/** n2 promises `high` and forgets it. Then the Accept of `low` reaches n2, and last that of `high`. */
const forgottenPromise = (low: string, high: string, { loss, acceptAt }: PromiseLoss) => ({
  scenario: fastSync(
    [
      [0, 100, propose(low, 'A')],
      [1, 400, propose(high, 'B')],
    ],
    [
      partition([low, high], 0, 1_999),
      ...lose(low, ['n2'], 155, 850),
      ...loss,
      ...lose(high, ['n2'], acceptAt, 1_300),
    ],
  ),
})

/** n3 misses the Prepare of `high`, accepts its B, and then gets the Accept of `low`. */
const lateAccept = (low: string, high: string) => ({
  scenario: fastSync(
    [
      [0, 100, propose(low, 'A')],
      [1, 160, propose(high, 'B')],
    ],
    [
      ...lose(high, [low], 130, 170),
      delay('n3', low, 130, 130, 155),
      ...lose(high, ['n3'], 170, 200),
      ...lose(high, [low], 210, 285),
      partition([`${low} n3`, high], 285, 1_999),
    ],
  ),
})

/** Only n2 accepts the A of n1, which forgets all and has B chosen without n2. Then n2 and n3 form a quorum. */
const reusedBallot = (last: string) => ({
  scenario: fastSync(
    [rivals[0], [1, 400, propose('n1', 'B')], [2, 1_100, propose(last, 'C')]],
    [
      ...powerLoss(['n1'], 0, 300),
      ...lose('n1', ['n3'], 155, 300),
      partition(['n1 n3', 'n2'], 300, 1_000),
      partition(['n1', 'n2 n3'], 1_000, 1_999),
    ],
  ),
})
/** `proposer` gets the promise of `acceptor`, is the only one to accept, and crashes. */
const acceptsAlone = (
  proposer: string,
  acceptor: string,
  other: string,
  at: number,
): readonly TimedFault[] => [
  partition([`${proposer} ${acceptor}`, other], at, at + 250),
  ...lose(proposer, [acceptor], at + 55, at + 250),
  crash(proposer, at + 150),
]

/** `low` is left with A and n2 with B. `high` learns A, and has it chosen at once or in a second attempt. */
const threeAttempts = (low: string, high: string, isAtOnce: boolean) => ({
  scenario: fastSync(
    [
      [0, 100, propose(low, 'A')],
      [1, 400, propose('n2', 'B')],
      ...(isAtOnce ? [] : [[2, 700, propose(high, 'C')] as const]),
      [3, 1_000, propose(high, 'D')],
      [4, 2_600, propose('n2', 'E')],
    ],
    [
      ...acceptsAlone(low, 'n2', high, 100),
      ...acceptsAlone('n2', high, low, 400),
      ...(isAtOnce ? [] : acceptsAlone(high, low, 'n2', 700)),
      partition([`${low} ${high}`, 'n2'], 1_000, 2_500),
      partition([`${low} n2`, high], 2_550, 4_999),
    ],
    { healMs: 5_000 },
  ),
})

/** Requests that reach n2 while it waits for the sync of an earlier write. */
const duringSync = [
  // The Accept of n1, and then a higher Prepare of n3.
  fastSync(
    [rivals[0], [1, 150, propose('n2', 'C')], [2, 200, propose('n3', 'B')]],
    [...stall(['n2'], 165, 330), partition(['n1', 'n3'], 155, 1_999)],
  ),
  // The second Prepare of n1, and then a lower one of n3, whose Accept comes first.
  fastSync(
    [rivals[0], [1, 110, propose('n1', 'C')], [2, 150, propose('n3', 'B')]],
    [
      ...stall(['n2'], 0, 280),
      partition(['n1', 'n3'], 0, 1_999),
      delay('n1', 'n2', 10, 200, 1_999),
    ],
  ),
]

/** n1 is cut off and begins `count` attempts, so its later ballots get another digit. They end at `at`. */
function failedAttempts(count: number) {
  const at = 300 * count
  return {
    at,
    script: Array.from(
      { length: count },
      (_, one) => [one + 3, 300 * one, propose('n1', 'F')] as const,
    ),
    faults: [partition(['n1', 'n2 n3'], 0, at), crash('n1', at - 100)],
  }
}

/** After those attempts, only n1 accepts A, and the next ballot has B chosen. Then n3 sees both values. */
function leftOverAfterRetries(count: number) {
  const { at, script, faults } = failedAttempts(count)
  return {
    scenario: fastSync(
      [
        ...script,
        [0, at + 100, propose('n1', 'A')],
        [1, at + 400, propose('n2', 'B')],
        [2, at + 1_000, propose('n3', 'C')],
      ],
      [
        ...faults,
        ...acceptsAlone('n1', 'n2', 'n3', at + 100),
        partition(['n1', 'n2 n3'], at + 350, at + 950),
        partition(['n1 n3', 'n2'], at + 950, at + 1_999),
      ],
      { healMs: at + 2_000 },
    ),
  }
}

/** After those attempts, n2 promises n1, serves the next ballot, and only then gets the Accept of n1. */
function delayedAcceptAfterRetries(count: number) {
  const { at, script, faults } = failedAttempts(count)
  return {
    scenario: fastSync(
      [...script, [0, at + 100, propose('n1', 'A')], [1, at + 400, propose('n3', 'B')]],
      [
        ...faults,
        partition(['n1', 'n3'], at, at + 1_999),
        ...lose('n1', ['n2'], at + 155, at + 1_300),
      ],
      { healMs: at + 2_000 },
    ),
  }
}

/** Each Prepare of n1 takes so long to reach n2 that a higher ballot of n3 is there first. */
const outbid = fastSync(
  [
    [0, 100, propose('n1', 'A')],
    ...Array.from({ length: 10 }, (_, at) => [1, 200 + 600 * at, propose('n3', 'B')] as const),
  ],
  [partition(['n1', 'n3'], 0, 5_999), delay('n1', 'n2', 600, 0, 5_999)],
  { healMs: 6_000 },
)

/** Two of five nodes are cut off for long, between the two phases of their attempt. */
const minority = {
  scenario: withLateHeal(
    fastSync(
      [rivals[0], [1, 500, propose('n3', 'B')]],
      [partition(['n1 n2', 'n3 n4 n5'], 172, longMs)],
      {
        nodes: 5,
      },
    ),
  ),
}

/** Two acceptors keep A, and the other three choose B. Then a proposer hears A twice and B once. */
const outnumbered = fastSync(
  [rivals[0], [1, 400, propose('n5', 'B')], [2, 1_000, propose('n2', 'C')]],
  [
    partition(['n1 n2', 'n3 n4 n5'], 172, 900),
    crash('n1', 300),
    partition(['n1 n2 n3', 'n4 n5'], 950, 1_999),
  ],
  { nodes: 5 },
)
const faults = { crash: 3, partition: 3, 'cut-one-way': 3, slow: 1 }
const work = { clients: 3, operations: 6, thinkMs: 150, timeoutMs: 20_000 }

export const paxosChallenge: Challenge = protocolChallenge<
  NodeOperation & { readonly value: string }
>(paxos, {
  operation: ({ index, node }) => propose(node, String.fromCharCode(65 + ((index * 7) % 26))),
  vary: (values) => (op) => ({
    ...op,
    value: values.pick([true, true, true, false]) ? values.distinctText() : values.text(),
  }),
  clientsMax: 6,
  availableWith: 'majority',
  // Every attempt starts another proposer, and too many of them outbid each other whatever their backoff is.
  attemptMs: 6_000,
  finalReads: [propose('n1', 'X'), propose('n3', 'Y')],
  replies: { Propose: resultTypes.string },
  judges: [agreement],
  trials: [
    { scenario: fastSync([rivals[0], [1, 100, propose('n3', 'B')]]) },
    // The value that is left over sorts before the chosen one, or after it.
    ...['A', 'Z'].flatMap((first) =>
      ['n1', 'n3'].map((node) => ({
        scenario: thirdProposal(node, first),
      })),
    ),
    // The requests of the first proposer arrive after the second one has finished.
    { scenario: steady(rivals, halfAccepted) },
    { scenario: outnumbered },
    ...[true, false].flatMap((isAtOnce) => [
      threeAttempts('n1', 'n3', isAtOnce),
      threeAttempts('n3', 'n1', isAtOnce),
    ]),
    // The minority begins when the value is chosen, and sends its Accept after the heal.
    {
      scenario: fastSync(
        [rivals[0], [1, 500, propose('n5', 'B')]],
        [partition(['n1 n2 n3', 'n4 n5'], 0, 1_500)],
        { nodes: 5 },
      ),
    },
    delayedAccept('n1', 'n3'),
    delayedAccept('n3', 'n1'),
    ...promiseLosses.flatMap((how) => [
      forgottenPromise('n1', 'n3', how),
      forgottenPromise('n3', 'n1', how),
    ]),
    lateAccept('n1', 'n2'),
    lateAccept('n2', 'n1'),
    ...duringSync.map((scenario) => ({ scenario })),
    reusedBallot('n2'),
    reusedBallot('n3'),
    // The second ballot of one node may equal the first one of another.
    ...['n2', 'n3'].map((rival) => ({
      scenario: fastSync([rivals[0], [1, 100, propose('n1', 'B')], [2, 100, propose(rival, 'C')]]),
    })),
    { scenario: steady([rivals[0], [1, 100, propose('n2', 'B')], [2, 100, propose('n2', 'C')]]) },
    { scenario: steady([rivals[0]], twoDown, { nodes: 5 }), demands: available },
    { scenario: steady(rivals, [partition(['n1 n3', 'n2 n4'], 0, 1_999)], { nodes: 4 }) },
    // The same with five nodes, for ballots that leave room for only three or four.
    ...['n4', 'n5'].map((rival) => ({
      scenario: fastSync(
        [rivals[0], [1, 100, propose('n1', 'B')], [2, 100, propose(rival, 'C')]],
        [],
        { nodes: 5 },
      ),
    })),
    // A ballot may be the round, or the round times the number of nodes, plus the node's index.
    ...[2, 8].flatMap((count) => [leftOverAfterRetries(count), delayedAcceptAfterRetries(count)]),
    { scenario: outbid },
    minority,
  ],
  seeded: [
    chaotic(faults, { work }),
    chaotic(faults, { work }),
    chaotic(faults, { work, nodes: 5 }),
  ],
  seeds: 75,
  combinedSteps: 35_000,
})

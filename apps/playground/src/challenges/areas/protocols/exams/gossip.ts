import {
  type BroadcastOperation,
  type CounterOperation,
  causalOrder,
  counterBounds,
  counterConvergence,
  deliveryIntegrity,
  eventualDelivery,
  messageBudget,
  type NodeOperation,
} from '@lockstep/sim'
import { causalDelivery, growOnlyCounter, reliableBroadcast } from '../cards/gossip.ts'
import type { Challenge, Trial } from '../../../challenge.ts'
import { protocolChallenge } from '../../../kinds/protocol-challenge.ts'
import { resultTypes } from '../../../kinds/result-type.ts'
import { situations } from '../reasons.ts'
import { neverShrinks } from './never-shrinks.ts'
import {
  partition,
  available,
  crash,
  cut,
  delay,
  longMs,
  withoutRetry,
  powerLoss,
  read,
  readsAt,
  type Scenarios,
  scenariosOf,
  searchRounds,
  slowDisk,
} from '../../scenarios.ts'

/** Nodes have three seconds to converge, of which the clients' last retries take some. */
const times = { nodes: 3, timeoutMs: 4_000, quietMs: 3_000 }
const broadcast = (node: string, value: string) => ({ type: 'Broadcast', node, value })
/** The values' names do not reveal their order. */
const valueAt = (index: number): string => `m${(index * 37 + 11) % 101}`
const allIsolated = partition(['n1', 'n2', 'n3'], 0, 900)
const earlyHeal = { healMs: 900 }
const longIsolation = [partition(['n1', 'n2', 'n3'], 0, longMs)]
const lateHeal = { healMs: longMs }
/** One node has many values that the others lack. */
const backlog = Array.from(
  { length: 40 },
  (_, at) => [at % 4, 20 * at, broadcast('n1', valueAt(at))] as const,
)

function reliableBroadcastChallenge(): Challenge {
  const { steady, chaotic } = scenariosOf(reliableBroadcast, times)
  const one = [[0, 100, broadcast('n1', 'a')]] as const
  const many = Array.from(
    { length: 20 },
    (_, at) => [at % 4, 20 * at, broadcast(`n${(at % 3) + 1}`, valueAt(at))] as const,
  )
  return protocolChallenge<NodeOperation & BroadcastOperation>(reliableBroadcast, {
    operation: ({ index, node, draw }) =>
      draw('kind') < 0.7 ? broadcast(node, valueAt(index)) : read(node),
    finalReads: readsAt(3),
    replies: { Read: resultTypes.strings },
    judges: [deliveryIntegrity, eventualDelivery],
    trials: [
      { scenario: steady(one, [partition(['n1 n2', 'n3'], 50, 700)], earlyHeal) },
      { scenario: steady(one, [allIsolated], earlyHeal), demands: available },
      {
        why: situations.restart,
        scenario: steady(one, [allIsolated, crash('n1', 500)], earlyHeal),
      },
      {
        why: situations.powerLoss,
        scenario: steady(one, [allIsolated, ...powerLoss(['n1'], 0, 200)], earlyHeal),
      },
      {
        why: situations.retryBeforeSync,
        scenario: steady(one, [allIsolated, ...powerLoss(['n1'], 0, 800)], earlyHeal),
      },
      { why: situations.powerLoss, scenario: steady(one, powerLoss(['n2'], 0, 1_500)) },
      { why: situations.powerLoss, scenario: steady(one, powerLoss(['n1', 'n2', 'n3'], 0, 1_500)) },
      { why: situations.restart, scenario: steady(one, [crash('n2', 1_500)]) },
      { why: situations.longPartition, scenario: steady(one, longIsolation, lateHeal) },
      { scenario: steady(backlog, [allIsolated], earlyHeal) },
      // A value arrives while a round of gossip waits for its replies.
      ...[200, 300, 500].map((at) => ({
        scenario: steady([...one, [1, at, broadcast('n1', 'b')]], [], earlyHeal),
      })),
      // Each node learns one value only from its source.
      { scenario: steady(many.slice(0, 3), [allIsolated], earlyHeal) },
      { scenario: steady(one, cut('n1', ['c1'], 110, 300), earlyHeal) },
      { scenario: steady(many, [], earlyHeal), demands: [messageBudget(30)] },
    ],
    search: {
      operations: [
        [broadcast('n1', 'a'), 2],
        [read('n1'), 1],
        [read('n2'), 1],
      ],
      bounds: { crashes: 1, timeouts: 2 },
    },
    searchRounds,
    seeded: [chaotic({ crash: 3, partition: 2, 'cut-one-way': 1 })],
    seeds: 80,
  })
}

const add = (node: string, amount: number) => ({ type: 'Add', node, amount })

function forgottenAdditions(steady: Scenarios['steady']): readonly Trial[] {
  return [
    // Additions keep coming while a slow sync is in flight, and then the node forgets the last of them.
    ...[550, 700, 850].map((at) => ({
      why: situations.powerLoss,
      scenario: steady(
        [
          ...Array.from(
            { length: 8 },
            (_, client) => [client + 1, at - 60 * client - 30, add('n1', 10)] as const,
          ),
          [0, 1_000, add('n1', 1)],
        ],
        [crash('n1', at), partition(['n1', 'n2 n3'], at + 40, 1_999)],
        slowDisk,
      ),
    })),
    // The others may learn of an addition that n1 then loses. Its next addition must still count.
    ...[
      [5, 3],
      [3, 5],
    ].map(([lost = 0, next = 0]) => ({
      why: situations.powerLoss,
      scenario: steady(
        [
          [0, 100, add('n1', lost)],
          [1, 1_300, add('n1', next)],
        ],
        [...powerLoss(['n1'], 0, 1_200), partition(['n1', 'n2 n3'], 1_200, 1_999)],
      ),
    })),
  ]
}

function counterTrials(steady: Scenarios['steady']): readonly Trial[] {
  const two = [
    [0, 100, add('n1', 2)],
    [1, 100, add('n2', 3)],
    [0, 700, read('n1')],
  ] as const
  const pollingReads = Array.from(
    { length: 30 },
    (_, at) => [2, 1_300 + 60 * at, read('n2')] as const,
  )
  return [
    { scenario: steady(two, [], earlyHeal) },
    { scenario: steady(two, [allIsolated], earlyHeal), demands: available },
    // Different additions give the same total.
    { scenario: steady([two[0], [1, 100, add('n2', 2)]], [allIsolated], earlyHeal) },
    {
      why: situations.powerLoss,
      scenario: steady(two, [allIsolated, ...powerLoss(['n1'], 0, 600)], earlyHeal),
    },
    { why: situations.longPartition, scenario: steady(two, longIsolation, lateHeal) },
    { why: situations.restart, scenario: steady(two, [allIsolated, crash('n1', 500)], earlyHeal) },
    { why: situations.powerLoss, scenario: steady(two, powerLoss(['n3'], 0, 1_500)) },
    // A node that has run for long restarts, and the others must still listen to it.
    {
      why: situations.restart,
      scenario: steady(
        [two[0], [0, longMs - 300, add('n1', 3)]],
        [crash('n1', longMs - 500)],
        lateHeal,
      ),
    },
    // Large additions keep coming while the nodes merge.
    {
      scenario: steady(
        Array.from({ length: 60 }, (_, at) => [
          at % 6,
          13 * at,
          add(`n${(at % 3) + 1}`, 7 * at + 1),
        ]),
        [],
        earlyHeal,
      ),
    },
    { scenario: steady(two, cut('n2', ['n1'], 110, 600), earlyHeal) },
    { why: situations.restart, scenario: steady(two, [crash('n1', 1_500), crash('n2', 1_500)]) },
    {
      why: situations.sameNode,
      scenario: steady([two[0], [1, 100, add('n1', 3)], [2, 100, add('n1', 3)]], [], earlyHeal),
    },
    // The gossip about n1's first addition reaches n2 after the gossip about its second.
    {
      why: situations.overtaken,
      scenario: steady(
        [two[0], [0, 1_200, add('n1', 3)], ...pollingReads],
        [delay('n1', 'n2', 1_700, 0, 1_200)],
        { healMs: 3_200 },
      ),
    },
    ...forgottenAdditions(steady),
  ]
}

function growOnlyCounterChallenge(): Challenge {
  const { steady, chaotic } = scenariosOf(growOnlyCounter, { ...times, timeoutMs: 1_500 })
  return protocolChallenge<NodeOperation & CounterOperation>(growOnlyCounter, {
    operation: ({ node, draw }) =>
      draw('kind') < 0.6 ? add(node, 1 + Math.floor(5 * draw('amount'))) : read(node),
    nodeOf: withoutRetry,
    dropsDuplicates: true,
    finalReads: readsAt(3),
    replies: { Read: resultTypes.number },
    judges: [counterBounds, counterConvergence],
    demands: [neverShrinks],
    trials: counterTrials(steady),
    search: {
      operations: [
        [add('n1', 1), 1],
        [add('n2', 2), 1],
        [read('n1'), 1],
      ],
      bounds: { crashes: 1, stalls: 1, timeouts: 2 },
    },
    searchRounds,
    seeded: [
      chaotic({ crash: 2, partition: 2, 'cut-one-way': 1 }),
      chaotic({ partition: 1, slow: 3 }),
    ],
    seeds: 80,
  })
}

const questionAndAnswer = [
  [0, 100, broadcast('n1', 'question')],
  [2, 100, broadcast('n3', 'hello')],
  [1, 700, read('n2')],
  [1, 750, broadcast('n2', 'answer')],
  [2, 1_300, read('n3')],
] as const
const consecutivePosts = [
  [0, 100, broadcast('n1', 'one')],
  [0, 200, broadcast('n1', 'and two')],
  [1, 260, read('n3')],
] as const

/** More values than a window, or a few passes over a buffer, can handle. */
function backlogTrials(steady: Scenarios['steady']): readonly Trial[] {
  return [
    { scenario: steady(backlog, [allIsolated], earlyHeal) },
    // Five values of one node arrive in the opposite order.
    {
      why: situations.overtaken,
      scenario: steady(
        backlog.slice(0, 5).map(([client, , op], at) => [client, 100 + 30 * at, op]),
        [0, 1, 2, 3, 4].map((at) =>
          delay('n1', 'n2', 90 - 20 * at + 30 * (4 - at), 110 + 30 * at, 139 + 30 * at),
        ),
        earlyHeal,
      ),
    },
    // The question is far from the last value that n2 delivered before its answer.
    {
      scenario: steady(
        [
          questionAndAnswer[0],
          ...backlog.slice(0, 8).map(([, , op]) => [3, 400, { ...op, node: 'n3' }] as const),
          [1, 1_100, read('n2')],
          [1, 1_150, broadcast('n2', 'answer')],
        ],
        [...cut('n1', ['n3'], 50, 1_900), ...cut('n2', ['n3'], 50, 1_100)],
      ),
    },
    // The answer follows the tenth value of n1, and n3 has only nine.
    {
      scenario: steady(
        [
          ...backlog.slice(0, 9),
          [0, 800, broadcast('n1', 'question')],
          [1, 1_300, read('n2')],
          [1, 1_350, broadcast('n2', 'answer')],
          [2, 1_800, read('n3')],
        ],
        cut('n1', ['n3'], 750, 1_900),
      ),
    },
    // Another value arrives between a request and its retry.
    {
      scenario: steady(
        [consecutivePosts[0], [1, 150, broadcast('n1', 'too')]],
        cut('n1', ['c1'], 110, 300),
        earlyHeal,
      ),
    },
  ]
}

function causalDeliveryChallenge(): Challenge {
  const { steady, chaotic } = scenariosOf(causalDelivery, times)
  return protocolChallenge<NodeOperation & BroadcastOperation>(causalDelivery, {
    operation: ({ index, node, draw }) =>
      draw('kind') < 0.5 ? broadcast(node, valueAt(index)) : read(node),
    finalReads: readsAt(3),
    replies: { Read: resultTypes.strings },
    judges: [deliveryIntegrity, causalOrder, eventualDelivery],
    trials: [
      { scenario: steady(questionAndAnswer, cut('n1', ['n3'], 50, 1_400), { healMs: 1_500 }) },
      { scenario: steady(consecutivePosts, cut('n1', ['n2', 'n3'], 50, 180), earlyHeal) },
      { scenario: steady(consecutivePosts, [allIsolated], earlyHeal), demands: available },
      {
        why: situations.longPartition,
        scenario: steady(consecutivePosts, longIsolation, lateHeal),
      },
      {
        why: situations.sameNode,
        scenario: steady([consecutivePosts[0], [1, 100, broadcast('n1', 'too')]], [], earlyHeal),
      },
      // n3 has as many values as the answer has causes, but not the question.
      {
        scenario: steady(
          [
            questionAndAnswer[0],
            ...['x', 'y', 'z'].map((value) => [2, 100, broadcast('n3', value)] as const),
            ...questionAndAnswer.slice(2),
          ],
          [...cut('n1', ['n3'], 50, 1_400), ...cut('n3', ['n2'], 50, 1_400)],
          { healMs: 1_500 },
        ),
      },
      ...backlogTrials(steady),
      // The acknowledgement is lost, so the client repeats its request.
      { scenario: steady(consecutivePosts, cut('n1', ['c1'], 110, 300), earlyHeal) },
      // The replies between the nodes are lost, so whatever is sent again arrives twice.
      {
        scenario: steady(
          consecutivePosts,
          [...cut('n2', ['n1'], 0, 900), ...cut('n3', ['n1'], 0, 900)],
          earlyHeal,
        ),
      },
    ],
    search: {
      operations: [
        [broadcast('n1', 'question'), 1],
        [broadcast('n2', 'answer'), 1],
        [read('n2'), 1],
        [read('n3'), 1],
      ],
      bounds: { crashes: 0, timeouts: 2 },
    },
    searchRounds,
    seeded: [chaotic({ partition: 2, 'cut-one-way': 2, slow: 2, pause: 1 })],
    seeds: 80,
  })
}

export const gossipChallenges: readonly Challenge[] = [
  reliableBroadcastChallenge(),
  growOnlyCounterChallenge(),
  causalDeliveryChallenge(),
]

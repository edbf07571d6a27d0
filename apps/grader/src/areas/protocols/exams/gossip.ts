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
import type { ValueDraws } from '../../../generation/values.ts'
import { protocolChallenge } from '../../../kinds/protocol-challenge.ts'
import { resultTypes } from '../../../kinds/result-type.ts'
import { neverShrinks } from './never-shrinks.ts'
import {
  partition,
  available,
  crash,
  cut,
  delay,
  longMs,
  withoutRetry,
  read,
  readsAt,
  type Scenarios,
  scenariosOf,
} from '../../scenarios.ts'

/** Nodes have three seconds to converge, of which the clients' last retries take some. */
const times = { nodes: 3, timeoutMs: 4_000, quietMs: 3_000 }
const broadcast = (node: string, value: string) => ({ type: 'Broadcast', node, value })
/** The values' names do not reveal their order. */
const valueAt = (index: number): string => `m${(index * 37 + 11) % 1_009}`
const anyText =
  (values: ValueDraws) =>
  <Op extends BroadcastOperation>(op: Op): Op =>
    op.value === undefined ? op : { ...op, value: values.distinctText() }
const allIsolated = partition(['n1', 'n2', 'n3'], 0, 900)
/** Two requests in a row have a second each, as the tasks say. */
const isolatedMs = 2_200
const longIsolated = partition(['n1', 'n2', 'n3'], 0, isolatedMs)
const earlyHeal = { healMs: 900 }
const lateHeal = { healMs: longMs }
const backlog = Array.from(
  { length: 9 },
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
    vary: anyText,
    clientsMax: 300,
    availableWith: 'nobody',
    finalReads: readsAt(3),
    replies: { Read: resultTypes.strings },
    judges: [deliveryIntegrity, eventualDelivery],
    trials: [
      { scenario: steady(one, [longIsolated], { healMs: isolatedMs }), demands: available },
      // Each node learns one value only from its source.
      { scenario: steady(many.slice(0, 3), [allIsolated], earlyHeal) },
      { scenario: steady(many, [], earlyHeal), demands: [messageBudget(30)] },
    ],
    seeded: [chaotic({ crash: 3, partition: 2, 'cut-one-way': 1 })],
    seeds: 40,
  })
}

const add = (node: string, amount: number) => ({ type: 'Add', node, amount })

function counterTrials(steady: Scenarios['steady']): readonly Trial[] {
  const two = [
    [0, 100, add('n1', 2)],
    [1, 100, add('n2', 3)],
    [0, 700, read('n1')],
  ] as const
  return [
    { scenario: steady(two, [], earlyHeal) },
    { scenario: steady(two, [longIsolated], { healMs: isolatedMs }), demands: available },
    // Different additions give the same total.
    { scenario: steady([two[0], [1, 100, add('n2', 2)]], [allIsolated], earlyHeal) },
    // A node that has run for long restarts, and the others must still listen to it.
    {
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
  ]
}

function growOnlyCounterChallenge(): Challenge {
  const { steady, chaotic } = scenariosOf(growOnlyCounter, { ...times, timeoutMs: 1_500 })
  return protocolChallenge<NodeOperation & CounterOperation>(growOnlyCounter, {
    operation: ({ node, draw }) =>
      draw('kind') < 0.6 ? add(node, 1 + Math.floor(300 * draw('amount') ** 4)) : read(node),
    vary: (values) => (op) =>
      op.amount === undefined ? op : { ...op, amount: values.integer(1, 1e6) },
    clientsMax: 300,
    availableWith: 'nobody',
    nodeOf: withoutRetry,
    dropsDuplicates: true,
    finalReads: readsAt(3),
    replies: { Read: resultTypes.number },
    judges: [counterBounds, counterConvergence],
    demands: [neverShrinks],
    trials: counterTrials(steady),
    seeded: [
      chaotic({ crash: 2, partition: 2, 'cut-one-way': 1 }),
      chaotic({ partition: 1, slow: 3 }),
    ],
    seeds: 40,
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

/** Orders that a few passes over a buffer, or a comparison of clocks as text, cannot handle. */
function backlogTrials(steady: Scenarios['steady']): readonly Trial[] {
  return [
    // Five values of one node arrive in the opposite order.
    {
      scenario: steady(
        backlog.slice(0, 5).map(([client, , op], at) => [client, 100 + 30 * at, op]),
        [0, 1, 2, 3, 4].map((at) =>
          delay('n1', 'n2', 90 - 20 * at + 30 * (4 - at), 110 + 30 * at, 139 + 30 * at),
        ),
        earlyHeal,
      ),
    },
    // The answer follows the tenth value of n1, and n3 has only nine.
    {
      scenario: steady(
        [
          ...backlog,
          [0, 800, broadcast('n1', 'question')],
          [1, 1_300, read('n2')],
          [1, 1_350, broadcast('n2', 'answer')],
          [2, 1_800, read('n3')],
        ],
        cut('n1', ['n3'], 750, 1_900),
      ),
    },
  ]
}

function causalDeliveryChallenge(): Challenge {
  const { steady, chaotic } = scenariosOf(causalDelivery, times)
  return protocolChallenge<NodeOperation & BroadcastOperation>(causalDelivery, {
    operation: ({ index, node, draw }) =>
      draw('kind') < 0.5 ? broadcast(node, valueAt(index)) : read(node),
    vary: anyText,
    clientsMax: 300,
    availableWith: 'nobody',
    finalReads: readsAt(3),
    replies: { Read: resultTypes.strings },
    judges: [deliveryIntegrity, causalOrder, eventualDelivery],
    trials: [
      { scenario: steady(questionAndAnswer, cut('n1', ['n3'], 50, 1_400), { healMs: 1_500 }) },
      {
        scenario: steady(consecutivePosts, [longIsolated], { healMs: isolatedMs }),
        demands: available,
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
    ],
    seeded: [chaotic({ partition: 2, 'cut-one-way': 2, slow: 2, pause: 1 })],
    seeds: 40,
  })
}

export const gossipChallenges: readonly Challenge[] = [
  reliableBroadcastChallenge(),
  growOnlyCounterChallenge(),
  causalDeliveryChallenge(),
]

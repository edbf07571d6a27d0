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
import type { Challenge } from '../challenge.ts'
import { protocolChallenge } from '../kinds/protocol-challenge.ts'
import { resultTypes } from '../kinds/result-type.ts'
import {
  apart,
  available,
  crash,
  cut,
  once,
  read,
  readsAt,
  scenariosOf,
  slowDisk,
} from './scenarios.ts'

/** Nodes have three seconds to converge, of which the clients' last retries take some. */
const times = { nodes: 3, timeoutMs: 4_000, quietMs: 3_000 }
const broadcast = (node: string, value: string) => ({ type: 'Broadcast', node, value })
/** The names of the values say nothing of their order. */
const valueAt = (index: number): string => `m${(index * 37 + 11) % 101}`
const allApart = apart(['n1', 'n2', 'n3'], 0, 900)
const short = { healMs: 900 }

function reliableBroadcastChallenge(): Challenge {
  const { steady, stormy } = scenariosOf(reliableBroadcast, times)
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
      { scenario: steady(one, [apart(['n1 n2', 'n3'], 50, 700)], short) },
      { scenario: steady(one, [allApart], short), demands: available },
      { scenario: steady(one, [allApart, crash('n1', 500)], short) },
      { scenario: steady(one, [allApart, crash('n1', 200)], { ...short, ...slowDisk }) },
      { scenario: steady(one, [crash('n2', 450)], { ...short, ...slowDisk }) },
      { scenario: steady(one, cut('n1', ['c1'], 110, 300), short) },
      { scenario: steady(many, [], short), demands: [messageBudget(30)] },
    ],
    seeded: [stormy({ crash: 3, partition: 2, 'cut-one-way': 1 })],
    seeds: 80,
  })
}

function growOnlyCounterChallenge(): Challenge {
  const { steady, stormy } = scenariosOf(growOnlyCounter, { ...times, timeoutMs: 1_500 })
  const add = (node: string, amount: number) => ({ type: 'Add', node, amount })
  const two = [
    [0, 100, add('n1', 2)],
    [1, 100, add('n2', 3)],
    [0, 700, read('n1')],
  ] as const
  return protocolChallenge<NodeOperation & CounterOperation>(growOnlyCounter, {
    operation: ({ node, draw }) =>
      draw('kind') < 0.6 ? add(node, 1 + Math.floor(5 * draw('amount'))) : read(node),
    nodeOf: once,
    dropsDuplicates: true,
    finalReads: readsAt(3),
    replies: { Read: resultTypes.number },
    judges: [counterBounds, counterConvergence],
    trials: [
      { scenario: steady(two, [], short) },
      { scenario: steady(two, [allApart], short), demands: available },
      { scenario: steady(two, [allApart, crash('n1', 200)], { ...short, ...slowDisk }) },
      { scenario: steady(two, cut('n2', ['n1'], 110, 600), short) },
    ],
    seeded: [stormy({ crash: 2, partition: 2, 'cut-one-way': 1 })],
    seeds: 80,
  })
}

function causalDeliveryChallenge(): Challenge {
  const { steady, stormy } = scenariosOf(causalDelivery, times)
  const answered = [
    [0, 100, broadcast('n1', 'question')],
    [2, 100, broadcast('n3', 'hello')],
    [1, 700, read('n2')],
    [1, 750, broadcast('n2', 'answer')],
    [2, 1_300, read('n3')],
  ] as const
  const inTurn = [
    [0, 100, broadcast('n1', 'one')],
    [0, 200, broadcast('n1', 'and two')],
    [1, 260, read('n3')],
  ] as const
  return protocolChallenge<NodeOperation & BroadcastOperation>(causalDelivery, {
    operation: ({ index, node, draw }) =>
      draw('kind') < 0.5 ? broadcast(node, valueAt(index)) : read(node),
    finalReads: readsAt(3),
    replies: { Read: resultTypes.strings },
    judges: [deliveryIntegrity, causalOrder, eventualDelivery],
    trials: [
      { scenario: steady(answered, cut('n1', ['n3'], 50, 1_400), { healMs: 1_500 }) },
      { scenario: steady(inTurn, cut('n1', ['n2', 'n3'], 50, 180), short) },
      { scenario: steady(inTurn, [allApart], short), demands: available },
    ],
    seeded: [stormy({ partition: 2, 'cut-one-way': 2, slow: 2, pause: 1 })],
    seeds: 80,
  })
}

export const gossipChallenges: readonly Challenge[] = [
  reliableBroadcastChallenge(),
  growOnlyCounterChallenge(),
  causalDeliveryChallenge(),
]

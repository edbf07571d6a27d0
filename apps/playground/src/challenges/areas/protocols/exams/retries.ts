import { countedOnce, type NodeOperation, nodeIds, uniqueAnswers } from '@lockstep/sim'
import { atMostOnce, uniqueIds } from '../cards/retries.ts'
import type { Challenge, Trial } from '../../../challenge.ts'
import { protocolChallenge } from '../../../kinds/protocol-challenge.ts'
import { resultTypes } from '../../../kinds/result-type.ts'
import { situations } from '../reasons.ts'
import {
  partition,
  available,
  crash,
  cut,
  delay,
  longMs,
  withLateHeal,
  powerLoss,
  type Scenarios,
  scenariosOf,
  searchRounds,
  tornAt,
} from '../../scenarios.ts'

/** A sync outlasts the client's retry interval. */
const slowerDisk = { disk: { syncMinMs: 500, syncSpreadMs: 0, loseAll: 1 } }
const increment = (client: string, seq: number) => ({
  type: 'Increment',
  node: 'n1',
  client,
  seq,
})
const first = [0, 100, increment('c1', 1)] as const
const other = [1, 600, increment('c2', 1)] as const
const otherClients = Array.from(
  { length: 40 },
  (_, at) => [at + 1, 150, increment(`c${at + 2}`, 1)] as const,
)
const laterRequests = Array.from(
  { length: 60 },
  (_, at) => [0, 500, increment('c1', at < 50 ? at + 2 : at + 50)] as const,
)

function atMostOnceChallenge(): Challenge {
  const { steady, chaotic } = scenariosOf(atMostOnce, { nodes: 1, timeoutMs: 4_000, quietMs: 500 })
  const lostReply = cut('n1', ['c1'], 110, 300)
  return protocolChallenge<NodeOperation>(atMostOnce, {
    operation: ({ index, client }) => increment(`c${client + 1}`, index + 1),
    finalReads: [increment('final', 1)],
    replies: { Increment: resultTypes.number },
    judges: [countedOnce, uniqueAnswers],
    trials: [
      { scenario: steady([first], lostReply) },
      { why: situations.restart, scenario: steady([first], [...lostReply, crash('n1', 250)]) },
      { scenario: steady([first, [1, 200, increment('c2', 1)]], lostReply) },
      {
        why: situations.sameNode,
        scenario: steady([first, [1, 100, increment('c2', 1)]], lostReply),
      },
      {
        why: situations.powerLoss,
        scenario: steady([first, other], [crash('n1', 200)], slowerDisk),
      },
      {
        why: situations.retryBeforeSync,
        scenario: steady([first, other], [crash('n1', 500)], slowerDisk),
      },
      { scenario: steady([first, other], [], slowerDisk) },
      // The server must remember a response for a long time, and while many other clients come and go.
      { scenario: withLateHeal(steady([first, ...otherClients], cut('n1', ['c1'], 110, longMs))) },
      // One write is on disk, and a second one is not.
      {
        why: situations.powerLoss,
        scenario: steady([first, other], [crash('n1', 700)], slowerDisk),
      },
      ...[1, 4].map((more) => ({
        why: situations.overtaken,
        scenario: steady(
          [
            first,
            ...Array.from({ length: more }, (_, at) => [0, 500, increment('c1', at + 2)] as const),
          ],
          [delay('c1', 'n1', 700, 50, 150)],
        ),
      })),
      // The first request arrives again after many more, whose numbers get a second digit and have a gap.
      {
        why: situations.overtaken,
        scenario: withLateHeal(
          steady(
            [first, [10, 100, increment('c11', 1)], ...laterRequests],
            [delay('c1', 'n1', 5_000, 50, 150)],
          ),
        ),
      },
      ...tornAt('n1').map((torn) => ({
        why: situations.torn,
        scenario: steady([first, other], powerLoss(['n1'], 0, 200), torn),
      })),
    ],
    search: {
      operations: [
        [increment('c1', 1), 3],
        [increment('c2', 1), 2],
      ],
      bounds: { crashes: 2, stalls: 2, timeouts: 2 },
    },
    searchRounds,
    seeded: [chaotic({ crash: 3, pause: 1, stall: 1 })],
    seeds: 100,
  })
}

const next = (node: string) => ({ type: 'Next', node })

/** Prefixes that are drawn at each start collide. Each node starts only eight times, so that large blocks suffice. */
function restarts(steady: Scenarios['steady'], seed: number): Trial {
  const nodes = nodeIds(5)
  const starts = Array.from({ length: 8 }, (_, at) => 240 * at)
  return {
    why: situations.restart,
    scenario: steady(
      starts.flatMap((at) => nodes.map((node, client) => [client, at + 60, next(node)] as const)),
      starts.slice(1).flatMap((at) => nodes.map((node) => crash(node, at - 50))),
      { nodes: 5, seed },
    ),
  }
}

function uniqueIdsChallenge(): Challenge {
  const { steady, chaotic } = scenariosOf(uniqueIds, { nodes: 3, timeoutMs: 4_000, quietMs: 200 })
  const twice = [
    [0, 100, next('n1')],
    [1, 500, next('n1')],
  ] as const
  const everywhere = ['n1', 'n2', 'n3', 'n1', 'n2', 'n3'].map(
    (node, client) => [client, 100, next(node)] as const,
  )
  return protocolChallenge<NodeOperation>(uniqueIds, {
    operation: ({ node }) => next(node),
    finalReads: ['n1', 'n2', 'n3'].map(next),
    replies: { Next: resultTypes.upTo(99_999) },
    judges: [uniqueAnswers],
    trials: [
      {
        scenario: steady(everywhere, [partition(['n1', 'n2', 'n3'], 0, 1_999)]),
        demands: available,
      },
      {
        scenario: steady([], [], {
          nodes: 5,
          work: { clients: 5, operations: 40, thinkMs: 1, timeoutMs: 4_000 },
        }),
      },
      {
        why: situations.restart,
        scenario: steady(twice, [crash('n1', 300), crash('n1', 700)]),
      },
      { why: situations.powerLoss, scenario: steady(twice, [crash('n1', 300)], slowerDisk) },
      {
        why: situations.powerLoss,
        scenario: steady([...twice, [2, 150, next('n1')]], [crash('n1', 300)], slowerDisk),
      },
      // A gap after a restart does not make up for a missing sync, and a block for each start can run out.
      {
        why: situations.powerLoss,
        scenario: steady(
          Array.from({ length: 720 }, (_, at) => [at % 60, 100, next('n1')]),
          powerLoss(['n1'], 90, 700),
        ),
      },
      ...[1, 2, 3].map((seed) => restarts(steady, seed)),
      // With so many ids, random ones collide, and small fixed ranges run out.
      {
        scenario: steady([], [], {
          work: { clients: 60, operations: 1_200, thinkMs: 1, timeoutMs: 4_000 },
        }),
      },
    ],
    search: {
      operations: [next('n1'), next('n1'), next('n1'), next('n2')].map((op) => [op, 1]),
      bounds: { crashes: 2, stalls: 2, timeouts: 1 },
    },
    searchRounds,
    seeded: [chaotic({ crash: 4, partition: 1, stall: 1 }), chaotic({ crash: 1 }, { nodes: 5 })],
    seeds: 100,
  })
}

export const retryChallenges: readonly Challenge[] = [atMostOnceChallenge(), uniqueIdsChallenge()]

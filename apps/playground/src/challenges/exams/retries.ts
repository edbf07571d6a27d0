import { countedOnce, type NodeOperation, uniqueAnswers } from '@lockstep/sim'
import { atMostOnce, uniqueIds } from '../cards/retries.ts'
import type { Challenge } from '../challenge.ts'
import { protocolChallenge } from '../kinds/protocol-challenge.ts'
import { resultTypes } from '../kinds/result-type.ts'
import { apart, available, crash, cut, scenariosOf } from './scenarios.ts'

/** A sync outlasts the time after which a client asks again. */
const slowerDisk = { disk: { syncMinMs: 500, syncSpreadMs: 0, loseAll: 1 } }

function atMostOnceChallenge(): Challenge {
  const { steady, stormy } = scenariosOf(atMostOnce, { nodes: 1, timeoutMs: 4_000, quietMs: 500 })
  const increment = (client: string, seq: number) => ({
    type: 'Increment',
    node: 'n1',
    client,
    seq,
  })
  const first = [0, 100, increment('c1', 1)] as const
  const other = [1, 600, increment('c2', 1)] as const
  const lostReply = cut('n1', ['c1'], 110, 300)
  return protocolChallenge<NodeOperation>(atMostOnce, {
    operation: ({ index, client }) => increment(`c${client + 1}`, index + 1),
    finalReads: [increment('final', 1)],
    replies: { Increment: resultTypes.number },
    judges: [countedOnce, uniqueAnswers],
    trials: [
      steady([first], lostReply),
      steady([first], [...lostReply, crash('n1', 250)]),
      steady([first, [1, 200, increment('c2', 1)]], lostReply),
      steady([first, other], [crash('n1', 200)], slowerDisk),
      // The repeated request arrives while the first one still waits for the disk.
      steady([first, other], [crash('n1', 500)], slowerDisk),
      // The first attempt arrives after the client's next request.
      steady(
        [first, [0, 500, increment('c1', 2)]],
        [{ do: 'slow', from: 'c1', to: 'n1', by: 700, at: 50, for: 100 }],
      ),
    ].map((scenario) => ({ scenario })),
    seeded: [stormy({ crash: 3, pause: 1, stall: 1 })],
    seeds: 100,
  })
}

function uniqueIdsChallenge(): Challenge {
  const { steady, stormy } = scenariosOf(uniqueIds, { nodes: 3, timeoutMs: 4_000, quietMs: 200 })
  const next = (node: string) => ({ type: 'Next', node })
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
        scenario: steady(everywhere, [apart(['n1', 'n2', 'n3'], 0, 1_999)]),
        demands: available,
      },
      { scenario: steady(twice, [crash('n1', 300)], slowerDisk) },
      { scenario: steady([...twice, [2, 150, next('n1')]], [crash('n1', 300)], slowerDisk) },
      // With so many ids, random ones collide, and small fixed ranges run out.
      {
        scenario: steady([], [], {
          work: { clients: 60, operations: 1_200, thinkMs: 1, timeoutMs: 4_000 },
        }),
      },
    ],
    seeded: [stormy({ crash: 4, partition: 1, stall: 1 }), stormy({ crash: 1 }, { nodes: 5 })],
    seeds: 100,
  })
}

export const retryChallenges: readonly Challenge[] = [atMostOnceChallenge(), uniqueIdsChallenge()]

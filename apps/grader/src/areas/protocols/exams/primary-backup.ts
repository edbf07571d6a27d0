import type { TimedFault } from '@lockstep/process'
import { viewService } from '@lockstep/sim'
import { primaryBackup } from '../cards/replication.ts'
import type { Challenge } from '../../../challenge.ts'
import { protocolChallenge } from '../../../kinds/protocol-challenge.ts'
import { resultTypes } from '../../../kinds/result-type.ts'
import { anyInteger, linearizable, type RegisterOperation, readOrWrite, write } from './register.ts'
import {
  partition,
  available,
  lose,
  withoutRetry,
  read,
  readsAt,
  scenariosOf,
} from '../../scenarios.ts'

const { steady, chaotic } = scenariosOf(primaryBackup, {
  nodes: 2,
  timeoutMs: 2_500,
  quietMs: 500,
})
const failover = [
  [0, 100, write('n1', 1)],
  [1, 900, write('n2', 2)],
] as const
const isolated = (node: string): TimedFault => ({ do: 'isolate', node, at: 300 })

/** The old primary is read every 20 ms, while the new one takes the first write that it can. */
const aroundFailover = (offset: number) => [
  ...Array.from({ length: 16 }, (_, at) => [at + 1, 420 + offset + 20 * at, read('n1')] as const),
  ...Array.from({ length: 6 }, (_, at) => [0, 500, write('n2', at + 1)] as const),
]

export const primaryBackupChallenge: Challenge = protocolChallenge<RegisterOperation>(
  primaryBackup,
  {
    operation: readOrWrite,
    vary: anyInteger,
    nodeOf: (op, attempt, nodes) =>
      op.type === 'Read'
        ? nodes[(nodes.indexOf(op.node) + attempt) % 2]
        : withoutRetry(op, attempt),
    isRefusal: (reply) => reply === 'not-primary',
    dropsDuplicates: true,
    services: { views: viewService },
    given: (self) => self.on('Ping', () => true),
    finalReads: readsAt(1),
    replies: { Read: resultTypes.number },
    judges: [linearizable],
    trials: [
      {
        scenario: steady(
          [...failover, [0, 1_100, read('n1')]],
          [partition(['n1', 'n2 views'], 300, 1_999)],
        ),
        demands: available,
      },
      // The old primary still reaches its backup, but no longer the view service.
      {
        scenario: steady(
          [
            ...failover,
            [0, 1_100, read('n1')],
            [0, 1_300, write('n1', 3)],
            [2, 1_400, write('n1', 4)],
            [1, 1_600, read('n2')],
          ],
          [partition(['n1', 'views'], 300, 1_999)],
        ),
      },
      {
        scenario: steady(
          [failover[0], [1, 900, read('n2')]],
          [partition(['n1', 'n2 views'], 50, 1_999)],
        ),
      },
      {
        scenario: steady([failover[0], [0, 900, write('n1', 2)]], [isolated('n2')]),
        demands: available,
      },
      // A request already waits for the backup when that is replaced.
      ...[write('n1', 2), read('n1')].map((waiting) => ({
        scenario: steady([failover[0], [0, 310, waiting]], [isolated('n2')]),
        demands: available,
      })),
      // A write begins while a read waits for the backup, and never reaches the backup.
      {
        scenario: steady(
          [
            [1, 100, read('n1')],
            [0, 130, write('n1', 1)],
            [2, 900, read('n2')],
          ],
          [partition(['n1', 'n2 views'], 165, 1_999)],
        ),
      },
      // The copy of a write is lost, and a read comes before it is sent again.
      {
        scenario: steady(
          [failover[0], [1, 130, read('n1')], [2, 900, read('n2')]],
          [...lose('n1', ['n2'], 110, 130), partition(['n1', 'n2 views'], 200, 1_999)],
        ),
      },
      ...[0, 50].map((offset) => ({
        scenario: steady(aroundFailover(offset), [partition(['n1', 'views'], 300, 1_999)]),
      })),
      // The copy of a write is lost, and only that of the next write arrives.
      {
        scenario: steady(
          [failover[0], [1, 130, write('n1', 2)], [2, 900, read('n2')]],
          [...lose('n1', ['n2'], 110, 130), partition(['n1', 'n2 views'], 200, 1_999)],
        ),
      },
      // The backup is removed from the view without learning of it.
      {
        scenario: steady(
          [failover[0], [0, 900, write('n1', 2)], [1, 1_100, read('n2')]],
          [partition(['n1 views', 'n2'], 300, 1_999)],
        ),
      },
    ],
    seeded: [chaotic({ partition: 3, cut: 2, pause: 1, slow: 1 })],
    seeds: 50,
  },
)

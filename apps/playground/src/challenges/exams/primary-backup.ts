import type { TimedFault } from '@lockstep/process'
import { viewService } from '@lockstep/sim'
import { primaryBackup } from '../cards/replication.ts'
import type { Challenge } from '../challenge.ts'
import { protocolChallenge } from '../kinds/protocol-challenge.ts'
import { resultTypes } from '../kinds/result-type.ts'
import { situations } from '../reasons/protocols.ts'
import { linearizable, type RegisterOperation, readOrWrite, write } from './register.ts'
import { apart, available, once, read, readsAt, scenariosOf } from './scenarios.ts'

const { steady, stormy } = scenariosOf(primaryBackup, {
  nodes: 2,
  timeoutMs: 2_500,
  quietMs: 500,
})
const failover = [
  [0, 100, write('n1', 1)],
  [1, 900, write('n2', 2)],
] as const
const isolated = (node: string): TimedFault => ({ do: 'isolate', node, at: 300 })

export const primaryBackupChallenge: Challenge = protocolChallenge<RegisterOperation>(
  primaryBackup,
  {
    operation: readOrWrite,
    nodeOf: (op, attempt, nodes) =>
      op.type === 'Read' ? nodes[(nodes.indexOf(op.node) + attempt) % 2] : once(op, attempt),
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
          [apart(['n1', 'n2 views'], 300, 1_999)],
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
          [apart(['n1', 'views'], 300, 1_999)],
        ),
      },
      {
        scenario: steady(
          [failover[0], [1, 900, read('n2')]],
          [apart(['n1', 'n2 views'], 50, 1_999)],
        ),
      },
      {
        scenario: steady([failover[0], [0, 900, write('n1', 2)]], [isolated('n2')]),
        demands: available,
      },
      // The primary may tire of waiting for its backup, which has taken over.
      {
        why: situations.longPartition,
        scenario: steady([], [apart(['n1', 'n2 views'], 50, 12_000)], {
          healMs: 12_000,
          work: { script: [failover[0], [1, 11_500, read('n2')]], timeoutMs: 11_000 },
        }),
      },
      // A copy of the first write arrives after the second write.
      {
        why: situations.overtaken,
        scenario: steady(
          [failover[0], [0, 450, write('n1', 2)], [1, 1_500, read('n2')]],
          [
            { do: 'slow', from: 'n1', to: 'n2', by: 600, at: 110, for: 30 },
            { ...isolated('n1'), at: 800 },
          ],
        ),
      },
      // The backup is replaced, and does not hear of it.
      {
        scenario: steady(
          [failover[0], [0, 900, write('n1', 2)], [1, 1_100, read('n2')]],
          [apart(['n1 views', 'n2'], 300, 1_999)],
        ),
      },
    ],
    seeded: [stormy({ partition: 3, cut: 2, pause: 1, slow: 1 })],
    seeds: 100,
  },
)

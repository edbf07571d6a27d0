import { abd } from '../cards/replication.ts'
import type { Challenge } from '../challenge.ts'
import { protocolChallenge } from '../kinds/protocol-challenge.ts'
import { resultTypes } from '../kinds/result-type.ts'
import { linearizable, type RegisterOperation, readOrWrite, write } from './register.ts'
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
  twoDown,
} from './scenarios.ts'

const { steady, stormy } = scenariosOf(abd, { nodes: 3, timeoutMs: 1_500, quietMs: 500 })
const faults = { crash: 3, partition: 3, 'cut-one-way': 2, slow: 2 }

export const abdChallenge: Challenge = protocolChallenge<RegisterOperation>(abd, {
  operation: readOrWrite,
  nodeOf: once,
  dropsDuplicates: true,
  finalReads: readsAt(3),
  replies: { Read: resultTypes.number },
  judges: [linearizable],
  trials: [
    // A write reaches only n1. One read meets n1, and the next one does not.
    {
      scenario: steady(
        [
          [0, 100, write('n1', 7)],
          [1, 500, read('n2')],
          [2, 1_000, read('n3')],
        ],
        [
          ...cut('n1', ['n2', 'n3'], 155, 400),
          crash('n1', 300),
          apart(['n1 n2', 'n3'], 450, 900),
          apart(['n1', 'n2 n3'], 950, 1_400),
        ],
      ),
    },
    // The second writer has not seen the first writes.
    {
      scenario: steady(
        [
          [0, 100, write('n1', 8)],
          [0, 300, write('n1', 9)],
          [1, 700, write('n3', 2)],
          [2, 1_100, read('n2')],
        ],
        [apart(['n1 n2', 'n3'], 0, 650)],
      ),
    },
    // Writes at the same time, on two nodes and on one.
    {
      scenario: steady([
        [0, 100, write('n1', 4)],
        [1, 100, write('n3', 5)],
        [2, 100, write('n3', 6)],
      ]),
    },
    // All nodes lose power right after an answer that did not wait for the disks.
    {
      scenario: steady(
        [[0, 100, write('n1', 3)]],
        ['n1', 'n2', 'n3'].map((node) => crash(node, 280)),
        slowDisk,
      ),
    },
    {
      scenario: steady(
        [
          [0, 100, write('n1', 1)],
          [0, 500, read('n2')],
        ],
        twoDown,
        { nodes: 5 },
      ),
      demands: available,
    },
    {
      scenario: steady(
        [
          [0, 100, write('n1', 1)],
          [1, 700, read('n3')],
        ],
        [apart(['n1 n2', 'n3 n4'], 0, 1_999)],
        { nodes: 4 },
      ),
    },
  ],
  seeded: [stormy(faults), stormy(faults), stormy(faults, { nodes: 5 })],
  seeds: 80,
})

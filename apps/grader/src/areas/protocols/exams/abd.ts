import { abd } from '../cards/replication.ts'
import type { Challenge } from '../../../challenge.ts'
import { protocolChallenge } from '../../../kinds/protocol-challenge.ts'
import { resultTypes } from '../../../kinds/result-type.ts'
import { anyInteger, linearizable, type RegisterOperation, readOrWrite, write } from './register.ts'
import {
  partition,
  available,
  crash,
  cut,
  delay,
  longMs,
  lose,
  withoutRetry,
  withLateHeal,
  powerLoss,
  read,
  readsAt,
  scenariosOf,
  stall,
  twoDown,
} from '../../scenarios.ts'

const { steady, fastSync, chaotic } = scenariosOf(abd, { nodes: 3, timeoutMs: 1_500, quietMs: 500 })
const faults = { crash: 3, partition: 3, 'cut-one-way': 2, slow: 2 }
const allNodes = ['n1', 'n2', 'n3']

/** Only n1 stores a write. One operation's quorum includes n1 while n2's disk stalls, and the next read's does not. */
const halfWritten = (operation: { readonly type: string; readonly node: string }) => ({
  scenario: fastSync(
    [
      [0, 100, write('n1', 7)],
      [1, 450, operation],
      [2, 1_100, read('n3')],
    ],
    [
      ...powerLoss(['n2', 'n3'], 0, 300),
      crash('n1', 300),
      partition(['n1 n2', 'n3'], 400, 1_000),
      ...powerLoss(['n2'], 400, 1_000),
      partition(['n1', 'n2 n3'], 1_000, 1_999),
    ],
  ),
})

/** The first of two writes misses n2 and n3 at first, so they get it last. */
const reorderedWrites = (first: number, second: number, node: string) => ({
  scenario: fastSync(
    [
      [0, 100, write('n1', first)],
      [1, 130, write(node, second)],
      [2, 700, read('n2')],
    ],
    lose('n1', ['n2', 'n3'], 157, 168),
  ),
})

/** Two writes reach n2 and n3 while those wait for the sync of an earlier one. They are read before n1 is. */
const duringSync = (first: number, second: number) => ({
  scenario: fastSync(
    [
      [0, 100, write('n1', 3)],
      [1, 200, write('n1', first)],
      [2, 205, write('n1', second)],
      [3, 600, read('n2')],
      [3, 1_100, read('n1')],
    ],
    [
      ...stall(['n2', 'n3'], 150, 350),
      partition(['n1', 'n2 n3'], 550, 1_000),
      partition(['n1 n2', 'n3'], 1_000, 1_999),
    ],
  ),
})

/** Two writes with one timestamp reach n1 in one order, and the others in the other. Those are read first. */
const tiedTimestamps = (first: number, second: number) => ({
  scenario: steady(
    [
      [0, 100, write('n1', first)],
      [1, 100, write('n3', second)],
      [2, 600, read('n2')],
      [2, 1_100, read('n1')],
    ],
    [
      ...['n2', 'n3'].map((node) => delay('n1', node, 3, 155, 300)),
      delay('n3', 'n1', 3, 155, 300),
      partition(['n1', 'n2 n3'], 550, 1_000),
      partition(['n1 n2', 'n3'], 1_000, 1_999),
    ],
  ),
})

/** n1 reads a completed write, and then one with the same timestamp that only n3 keeps. The last read misses n3. */
const halfWrittenTie = (completed: number, half: number) => ({
  scenario: fastSync(
    [
      [0, 100, write('n1', completed)],
      [1, 100, write('n3', half)],
      [2, 400, read('n1')],
      [2, 800, read('n1')],
      [2, 1_200, read('n2')],
    ],
    [
      ...lose('n3', ['n1', 'n2'], 155, 300),
      crash('n3', 300),
      partition(['n1 n2', 'n3'], 300, 750),
      partition(['n1 n3', 'n2'], 750, 1_150),
      partition(['n1 n2', 'n3'], 1_150, 1_999),
    ],
  ),
})

/** Two writes complete with the quorums {n1, n2} and {n2, n3}. Then the first one reaches n3, which is read with n1. */
const latePut = (first: number, second: number, at: number, reader: string) => ({
  scenario: fastSync(
    [
      [0, 100, write('n1', first)],
      [1, at, write('n3', second)],
      [2, 650, read('n3')],
      [2, 1_300, read(reader)],
    ],
    [
      delay('n1', 'n3', 1_000, 0, 900),
      ...lose('n3', ['n1'], 0, 900),
      partition(['n1 n3', 'n2'], 900, 1_999),
    ],
  ),
})

/** A read's quorum has one node with a completed write, and one without it. */
const oneStale = (reader: string) => ({
  scenario: fastSync(
    [
      [0, 100, write('n1', 7)],
      [1, 700, read(reader)],
    ],
    [partition(['n1 n2', 'n3'], 0, 600), partition(['n1', 'n2 n3'], 600, 1_999)],
  ),
})

/** Two of five nodes are cut off for long, before an operation of theirs or between its two phases. */
const minority = (
  [
    [
      0,
      [
        [0, 100, write('n3', 7)],
        [1, 600, read('n1')],
      ],
      [],
    ],
    [172, [[0, 100, write('n1', 7)]], []],
    [
      472,
      [
        [0, 100, write('n1', 7)],
        [1, 400, read('n1')],
      ],
      lose('n1', ['n2', 'n3', 'n4', 'n5'], 155, 400),
    ],
  ] as const
).map(([at, script, lost]) => ({
  scenario: withLateHeal(
    fastSync(
      [...script, [2, longMs - 500, read('n3')]],
      [...lost, partition(['n1 n2', 'n3 n4 n5'], at, longMs)],
      { nodes: 5 },
    ),
  ),
}))

/** Shortcuts that only five nodes, two reads at once or a tenth write expose. */
const shortcuts = [
  // Two of five nodes store a write. One read's quorum includes both, and the next one's neither.
  {
    scenario: fastSync(
      [
        [0, 100, write('n1', 7)],
        [1, 500, read('n2')],
        [2, 1_100, read('n4')],
      ],
      [
        partition(['n1 n2', 'n3 n4 n5'], 172, 400),
        crash('n1', 300),
        partition(['n1 n2 n3', 'n4 n5'], 400, 1_000),
        partition(['n1 n2', 'n3 n4 n5'], 1_000, 1_999),
      ],
      { nodes: 5 },
    ),
  },
  // A writer hears only from a minority, which has missed two writes.
  {
    scenario: fastSync(
      [
        [0, 100, write('n3', 8)],
        [0, 300, write('n3', 9)],
        [1, 700, write('n1', 2)],
      ],
      [partition(['n1 n2', 'n3 n4 n5'], 0, 1_200)],
      { nodes: 5 },
    ),
  },
  // Only n1 keeps a write. It is read twice at once, and no write-back arrives.
  {
    scenario: fastSync(
      [
        [0, 100, write('n1', 7)],
        [1, 450, read('n1')],
        [2, 452, read('n1')],
        [3, 800, read('n2')],
      ],
      [
        ...lose('n1', ['n2', 'n3'], 155, 300),
        crash('n1', 300),
        partition(['n1', 'n2 n3'], 520, 1_500),
      ],
    ),
  },
  // A writer must compare timestamps 9 and 10, which sort wrongly as strings.
  {
    scenario: fastSync(
      [
        ...Array.from({ length: 9 }, (_, at) => [0, 0, write('n1', 12 - at)] as const),
        [0, 1_350, write('n1', 3)],
        [0, 1_650, write('n3', 2)],
      ],
      [partition(['n1 n2', 'n3'], 1_300, 1_600), partition(['n1', 'n2 n3'], 1_600, 1_999)],
    ),
  },
]

export const abdChallenge: Challenge = protocolChallenge<RegisterOperation>(abd, {
  operation: readOrWrite,
  vary: anyInteger,
  availableWith: 'majority',
  nodeOf: withoutRetry,
  dropsDuplicates: true,
  finalReads: readsAt(3),
  replies: { Read: resultTypes.number },
  judges: [linearizable],
  trials: [
    // A write reaches only n1. One read's quorum includes n1, and the next one's does not.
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
          partition(['n1 n2', 'n3'], 450, 900),
          partition(['n1', 'n2 n3'], 950, 1_400),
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
        [partition(['n1 n2', 'n3'], 0, 650)],
      ),
    },
    oneStale('n2'),
    oneStale('n3'),
    latePut(5, 4, 400, 'n1'),
    latePut(4, 5, 110, 'n1'),
    latePut(5, 4, 110, 'n3'),
    reorderedWrites(4, 5, 'n1'),
    reorderedWrites(5, 4, 'n1'),
    reorderedWrites(4, 5, 'n3'),
    duringSync(4, 5),
    duringSync(5, 4),
    // The last digits do not tell these values apart.
    tiedTimestamps(1, 101),
    halfWrittenTie(4, 5),
    halfWrittenTie(5, 4),
    ...[read('n1'), read('n2'), write('n2', 7)].map(halfWritten),
    // A write reaches only n1, while n1 is in the second phase of a read.
    {
      scenario: fastSync(
        [
          [1, 100, read('n1')],
          [0, 130, write('n1', 7)],
          [2, 600, read('n2')],
        ],
        [...lose('n1', ['n2', 'n3'], 175, 300), partition(['n1', 'n2 n3'], 300, 1_999)],
      ),
    },
    // A write begins and ends while the write-back of a read is in flight.
    {
      scenario: fastSync(
        [
          [0, 0, write('n2', 9)],
          [1, 200, read('n1')],
          [0, 300, write('n2', 3)],
        ],
        ['n2', 'n3'].map((node) => delay('n1', node, 400, 255, 600)),
      ),
    },
    // Only the writer's own disk works, and the others get the write several times.
    {
      scenario: fastSync(
        [
          [0, 100, write('n1', 7)],
          [1, 1_100, read('n2')],
        ],
        [...powerLoss(['n2', 'n3'], 0, 1_000), partition(['n1', 'n2 n3'], 1_000, 1_999)],
      ),
    },
    // Only the writer's own disk fails, and only n2 gets the write.
    {
      scenario: fastSync(
        [
          [0, 100, write('n1', 7)],
          [1, 1_100, read('n3')],
        ],
        [
          ...powerLoss(['n1'], 150, 1_000),
          partition(['n1 n2', 'n3'], 0, 1_000),
          partition(['n1 n3', 'n2'], 1_000, 1_999),
        ],
      ),
    },
    // A read finds the same copy everywhere, but on no disk.
    {
      scenario: fastSync(
        [
          [0, 100, write('n1', 7)],
          [1, 300, read('n2')],
        ],
        powerLoss(allNodes, 150, 900),
      ),
    },
    // Only n2 keeps a write. Its writer forgets it, and writes again without n2.
    {
      scenario: fastSync(
        [
          [0, 100, write('n1', 7)],
          [1, 400, write('n1', 8)],
          [2, 1_000, read('n2')],
        ],
        [...powerLoss(['n1', 'n3'], 150, 300), partition(['n1 n3', 'n2'], 300, 900)],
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
        [partition(['n1 n2', 'n3 n4'], 0, 1_999)],
        { nodes: 4 },
      ),
    },
    ...shortcuts,
    ...minority,
  ],
  seeded: [chaotic(faults), chaotic(faults), chaotic(faults, { nodes: 5 })],
  seeds: 40,
  combinedSteps: 10_000,
})

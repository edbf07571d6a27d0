import type { ExpectedFailure } from './verdict.ts'

/** The tests of the last release that must fail today. README.md says which reasons are acceptable. */
export const expectedFailures: readonly ExpectedFailure[] = [
  {
    file: 'packages/zab/test/lab/console.test.ts',
    tests: ['every example of the console is shown as it is typed'],
    reason: 'Wording: a cas is shown as the console accepts it.',
  },
  {
    file: 'packages/idgen/test/lab/swarm.slow.test.ts',
    tests: ['the lab of the ids > a swarm finds nothing wrong and reaches…'],
    reason: 'The marks of a lab are not promised: a new one is too rare for a swarm of 100 runs.',
  },
  {
    file: 'packages/tx/test/sql-sagas/edges.test.ts',
    tests: [
      'the callers of an engine > hear why :memory: cannot be opened where there is no SQLite',
    ],
    reason: 'Wording: every supported Node has SQLite, so the message names no version.',
  },
  {
    file: 'packages/raft/test/store/shapes.test.ts',
    tests: [
      'the shapes that Raft’s messages are encoded by > are all sent, those of keys to a follower that needs a snapshot, and those of transactions with a lease',
    ],
    reason: 'The list of shapes may grow: this load sends none of those for batched puts.',
  },
  {
    file: 'packages/lock/test/lab/ensembles.slow.test.ts',
    tests: ['ZooKeeper calls one program for each release'],
    reason: "A lesson's trace is not promised: `lock-herd` now shows who is woken.",
  },
  {
    file: 'packages/raft/test/lab/step-reports.test.ts',
    tests: ['a first election and the first writes are told step by step'],
    reason: "A lesson's trace is not promised: the first election has three servers.",
  },
]

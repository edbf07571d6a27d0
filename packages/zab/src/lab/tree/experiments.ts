import type { Experiment } from '@lockstep/sim'
import type { TreeLabConfig, TreeLabOp } from './work.ts'

type TreeExperiment = Experiment<TreeLabConfig, TreeLabOp>

/** Messages take 5 ms and a sync takes 2 ms. That is slow enough to watch. */
const steady: Omit<TreeExperiment['scenario'], 'work' | 'faults' | 'healMs'> = {
  v: 1,
  lab: 'zk',
  seed: 1,
  nodes: 3,
  net: { delayMinMs: 5, delaySpreadMs: 0, tailShare: 0, fifo: true },
  disk: { syncMinMs: 2, syncSpreadMs: 0 },
  clocks: { skewMs: 0, drift: 0 },
  quietMs: 500,
}

const create = (path: string, data: string, ephemeral = false): TreeLabOp => ({
  type: 'create',
  path,
  data,
  ephemeral,
})

/** A server that is late answers with old data, until it is asked to catch up. */
const staleRead: TreeExperiment = {
  id: 'zk-stale-read',
  minutes: 3,
  expect: { is: 'holds' },
  scenario: {
    ...steady,
    work: {
      script: [
        [0, 200, create('/price', '10')],
        [1, 350, { type: 'get', path: '/price' }],
        [0, 520, { type: 'set', path: '/price', data: '20' }],
        [1, 600, { type: 'get', path: '/price' }],
        [1, 620, { type: 'sync' }],
        [1, 621, { type: 'get', path: '/price' }],
      ],
      timeoutMs: 2000,
    },
    faults: [{ do: 'slow', from: '@leader', to: 'n2', by: 180, at: 450, for: 500 }],
    healMs: 1200,
  },
  steps: [
    { id: 'reads', when: { kind: 'ok', node: 'c2' }, look: ['c2', 'n2'] },
    { id: 'slow', when: { kind: 'slow' }, look: ['n2'] },
    { id: 'writes', when: { kind: 'ok', node: 'c1' }, look: ['c1', 'logs'] },
    {
      id: 'stale',
      when: { kind: 'invoke', node: 'c2' },
      look: ['c2', 'n2'],
      ask: { choices: ['10', '20'], right: '10' },
    },
    { id: 'old', when: { kind: 'ok', node: 'c2' }, look: ['c2'] },
    { id: 'synced', when: { kind: 'ok', node: 'c2' }, look: ['n2', 'logs'] },
    { id: 'fresh', when: { kind: 'ok', node: 'c2' }, look: ['c2', 'verdict'] },
  ],
}

/** ZOOKEEPER-1675: a deposed leader answers a sync without asking anybody. No rule is broken here. */
const syncHole: TreeExperiment = {
  id: 'zk-sync-hole',
  minutes: 4,
  after: ['zk-stale-read'],
  expect: { is: 'violated', by: 'linearizability' },
  scenario: {
    ...steady,
    work: {
      script: [
        [0, 200, create('/price', '10')],
        [2, 300, { type: 'get', path: '/price' }],
        [0, 900, { type: 'set', path: '/price', data: '20' }],
        [2, 1200, { type: 'synced', path: '/price' }],
        [2, 1300, { type: 'latest', path: '/price' }],
      ],
      timeoutMs: 2000,
    },
    faults: [
      { do: 'clock', node: 'n3', rate: 0.3, at: 400, for: 1200 },
      { do: 'partition', groups: [['n3'], ['n1', 'n2']], at: 400, for: 1200 },
    ],
    config: { sessionTimeoutMs: 6000 },
    healMs: 2400,
  },
  steps: [
    { id: 'reads', when: { kind: 'ok', node: 'c3' }, look: ['c3', 'n3'] },
    { id: 'cut', when: { kind: 'cut' }, look: ['n3'] },
    { id: 'new', when: { mark: 'became leader', as: 'leader' }, look: ['leader', 'n3'] },
    { id: 'writes', when: { kind: 'ok', node: 'c1' }, look: ['c1', 'logs'] },
    {
      id: 'syncs',
      when: { kind: 'invoke', node: 'c3' },
      look: ['c3', 'n3'],
      ask: { choices: ['10', '20'], right: '10' },
    },
    { id: 'old', when: { kind: 'ok', node: 'c3' }, look: ['c3', 'verdict'] },
    { id: 'latest', when: { kind: 'ok', node: 'c3' }, look: ['c3', 'logs'] },
  ],
}

/** A session goes on at another server, and ends only when its client is silent. */
const sessionMoves: TreeExperiment = {
  id: 'zk-session-moves',
  minutes: 4,
  after: ['zk-stale-read'],
  expect: { is: 'holds' },
  scenario: {
    ...steady,
    work: {
      script: [
        [0, 200, create('/worker', 'c1', true)],
        [1, 1800, { type: 'get', path: '/worker' }],
        [1, 4600, { type: 'get', path: '/worker' }],
        [0, 5200, { type: 'get', path: '/worker' }],
      ],
      timeoutMs: 2000,
    },
    faults: [
      { do: 'crash', node: 'n1', at: 600, for: 3000 },
      { do: 'isolate', node: 'c1', at: 2000, for: 3000 },
    ],
    healMs: 6000,
  },
  steps: [
    { id: 'creates', when: { kind: 'ok', node: 'c1' }, look: ['c1', 'n1'] },
    {
      id: 'crash',
      when: { kind: 'crash', node: 'n1' },
      look: ['n1', 'c1'],
      ask: { choices: ['yes', 'no'], right: 'yes' },
    },
    {
      id: 'moves',
      when: { kind: 'send', name: 'TreeConnect', node: 'c1', peer: '!n1' },
      look: ['c1', 'n2'],
    },
    { id: 'alive', when: { kind: 'ok', node: 'c2' }, look: ['c2'] },
    { id: 'away', when: { kind: 'cut', node: 'c1' }, look: ['c1'] },
    { id: 'gone', when: { kind: 'ok', node: 'c2' }, look: ['c2', 'logs'] },
    { id: 'hears', when: { kind: 'fail', node: 'c1' }, look: ['c1', 'verdict'] },
  ],
}

/** A client sees a new state before it hears of the change, and trusts what it remembers. */
const watchOrder: TreeExperiment = {
  id: 'zk-watch-order',
  minutes: 3,
  after: ['zk-stale-read'],
  expect: { is: 'violated', by: 'watch order' },
  scenario: {
    ...steady,
    flaws: ['event-after-state'],
    work: {
      script: [
        [0, 200, create('/colour', 'red')],
        [1, 400, { type: 'watch', path: '/colour' }],
        [0, 500, { type: 'set', path: '/colour', data: 'blue' }],
        [1, 600, { type: 'get', path: '/colour' }],
        [0, 900, { type: 'get', path: '/colour' }],
      ],
      timeoutMs: 2000,
    },
    faults: [],
    healMs: 1200,
  },
  steps: [
    { id: 'creates', when: { kind: 'ok', node: 'c1' }, look: ['c1'] },
    { id: 'watches', when: { kind: 'ok', node: 'c2' }, look: ['c2', 'n2'] },
    {
      id: 'changes',
      when: { kind: 'ok', node: 'c1' },
      look: ['c1', 'logs'],
      ask: { choices: ['event', 'data'], right: 'event' },
    },
    { id: 'sees', when: { kind: 'ok', node: 'c2' }, look: ['c2', 'verdict'] },
  ],
}

/** The experiments as a course. */
export const experiments: readonly TreeExperiment[] = [
  staleRead,
  syncHole,
  sessionMoves,
  watchOrder,
]

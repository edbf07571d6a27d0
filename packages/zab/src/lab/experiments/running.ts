import { put, steady, writes, type ZabExperiment } from './steady.ts'

/** A leader crashes, and a client must wait for the next one. */
export const recovery: ZabExperiment = {
  id: 'zab-recovery',
  minutes: 2,
  after: ['zab-broadcast'],
  expect: { is: 'holds' },
  scenario: {
    ...steady,
    work: {
      script: [
        [0, 200, put('x', '1')],
        [0, 755, put('x', '2')],
      ],
      timeoutMs: 2000,
    },
    faults: [{ do: 'crash', node: 'n3', at: 400, for: 900 }],
    healMs: 1600,
  },
  steps: [
    { id: 'leads', when: { mark: 'became leader', as: 'old' }, look: ['old'] },
    { id: 'crash', when: { kind: 'crash' }, look: ['old'] },
    { id: 'notices', when: { mark: 'left its leader', as: 'first' }, look: ['first'] },
    {
      id: 'asks',
      when: { kind: 'invoke', node: 'c1' },
      look: ['c1'],
      ask: { choices: ['yes', 'no'], right: 'no' },
    },
    { id: 'new', when: { mark: 'became leader', as: 'leader' }, look: ['leader'] },
    { id: 'answers', when: { kind: 'ok', node: 'c1' }, look: ['c1', 'logs'] },
  ],
}

/** A leader commits with one follower, and crashes. The other follower has never heard of the write. */
export const crashInBroadcast: ZabExperiment = {
  id: 'zab-crash-in-broadcast',
  minutes: 3,
  after: ['zab-recovery'],
  expect: { is: 'holds' },
  scenario: {
    ...steady,
    work: {
      script: [
        [0, 200, put('x', '1')],
        [0, 400, put('x', '2')],
        [1, 1200, { type: 'get', key: 'x' }],
      ],
      timeoutMs: 2000,
    },
    faults: [
      { do: 'cut', from: 'n3', to: 'n2', at: 390, for: 100 },
      { do: 'crash', node: 'n3', at: 435, for: 1000 },
    ],
    healMs: 1600,
  },
  steps: [
    { id: 'cut', when: { kind: 'cut' }, look: ['n3', 'n2'] },
    { id: 'saved', when: { kind: 'ok', node: 'c1' }, look: ['c1', 'logs'] },
    {
      id: 'crash',
      when: { kind: 'crash' },
      look: ['n3', 'logs'],
      ask: { choices: ['n1', 'n2'], right: 'n1' },
    },
    { id: 'new', when: { mark: 'became leader', node: 'n1' }, look: ['n1', 'logs'] },
    { id: 'reads', when: { kind: 'ok', node: 'c2' }, look: ['c2', 'verdict'] },
  ],
}

/** A leader stands still, as in a long garbage collection, and wakes up in another epoch. */
export const pausedLeader: ZabExperiment = {
  id: 'zab-paused-leader',
  minutes: 3,
  after: ['zab-surplus'],
  expect: { is: 'holds' },
  scenario: {
    ...steady,
    work: {
      script: [
        [0, 200, put('x', '1')],
        [1, 900, put('x', '2')],
      ],
      timeoutMs: 2000,
    },
    faults: [{ do: 'pause', node: 'n3', at: 400, for: 1000 }],
    healMs: 2400,
  },
  steps: [
    { id: 'leads', when: { mark: 'became leader', as: 'old' }, look: ['old'] },
    { id: 'pause', when: { kind: 'pause' }, look: ['old'] },
    { id: 'new', when: { mark: 'became leader', as: 'leader' }, look: ['leader'] },
    { id: 'writes', when: { kind: 'ok', node: 'c2' }, look: ['c2', 'logs'] },
    {
      id: 'wakes',
      when: { kind: 'resume' },
      look: ['old'],
      ask: { choices: ['yes', 'no'], right: 'no' },
    },
    { id: 'stops', when: { mark: 'stopped leading', node: 'old' }, look: ['old'] },
    { id: 'follows', when: { mark: 'became up to date', node: 'old' }, look: ['old', 'logs'] },
  ],
}

/** A slow disk does no harm, until the majority needs it. */
export const slowFollower: ZabExperiment = {
  id: 'zab-slow-follower',
  minutes: 2,
  after: ['zab-broadcast'],
  expect: { is: 'holds' },
  scenario: {
    ...steady,
    work: {
      script: [
        [0, 400, put('x', '1')],
        [0, 900, put('x', '2')],
      ],
      timeoutMs: 2000,
    },
    faults: [
      { do: 'stall', node: 'n1', by: 150, at: 300, for: 1200 },
      { do: 'crash', node: 'n2', at: 700, for: 900 },
    ],
    healMs: 1800,
  },
  steps: [
    { id: 'slow', when: { kind: 'stall' }, look: ['n1'] },
    { id: 'quick', when: { kind: 'ok', node: 'c1' }, look: ['c1', 'logs'] },
    {
      id: 'crash',
      when: { kind: 'crash' },
      look: ['n2'],
      ask: { choices: ['quick', 'slow', 'never'], right: 'slow' },
    },
    { id: 'waits', when: { kind: 'ok', node: 'c1' }, look: ['c1', 'n1', 'logs'] },
  ],
}

/** An observer serves clients, and has no vote. */
export const observer: ZabExperiment = {
  id: 'zab-observer',
  minutes: 3,
  after: ['zab-broadcast'],
  expect: { is: 'holds' },
  scenario: {
    ...steady,
    nodes: 4,
    config: { observers: 1 },
    work: { script: [[0, 400, put('x', '1')]], timeoutMs: 2000 },
    faults: [
      { do: 'crash', node: 'n1', at: 700, for: 900 },
      { do: 'crash', node: 'n2', at: 800, for: 900 },
    ],
    healMs: 2400,
  },
  steps: [
    { id: 'leads', when: { mark: 'became leader', as: 'leader' }, look: ['leader'] },
    { id: 'joins', when: { mark: 'became up to date', node: 'n4' }, look: ['n4'] },
    { id: 'informs', when: { kind: 'send', name: 'Inform' }, look: ['leader>n4', 'logs'] },
    {
      id: 'crash',
      when: { kind: 'crash', node: 'n2' },
      look: ['leader', 'n4'],
      ask: { choices: ['yes', 'no'], right: 'no' },
    },
    { id: 'stops', when: { mark: 'stopped leading', node: 'leader' }, look: ['leader', 'n4'] },
    { id: 'again', when: { mark: 'became leader', as: 'next' }, look: ['next'] },
  ],
}

/** The numbers of an epoch end, so the leader begins another one. */
export const rollover: ZabExperiment = {
  id: 'zab-rollover',
  minutes: 2,
  after: ['zab-broadcast'],
  expect: { is: 'holds' },
  scenario: {
    ...steady,
    config: { counterMax: 3 },
    work: { script: writes(200, 100, 1, 4), timeoutMs: 2000 },
    faults: [],
    healMs: 1200,
  },
  steps: [
    { id: 'leads', when: { mark: 'became leader', as: 'old' }, look: ['old'] },
    { id: 'first', when: { kind: 'ok', node: 'c1' }, look: ['logs'] },
    {
      id: 'full',
      when: { mark: 'proposed an epoch', node: 'old' },
      look: ['old', 'logs'],
      ask: { choices: ['1:4', '2:1', '2:4'], right: '2:1' },
    },
    { id: 'new', when: { mark: 'became leader', as: 'leader' }, look: ['leader'] },
    { id: 'goes-on', when: { kind: 'ok', node: 'c1' }, look: ['c1', 'logs'] },
  ],
}

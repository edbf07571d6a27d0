import { nodeIds } from '@lockstep/sim'
import { staged, start, steady, transfer, type TxExperiment } from './steady.ts'

/** From the transfer until the standby has taken over. */
const outage = [1_190, 3_450] as const

const failover: TxExperiment = {
  ...staged,
  id: 'tx-raft-failover',
  chapter: 'beyond',
  code: 'packages/tx/src/log/raft-log.ts#save',
  cast: ['n1', 'east', 'west', 'n2', 'r2'],
  windowMs: [1_190, 1_480],
  minutes: 4,
  after: ['tx-half-told'],
  compare: ['tx-blocked'],
  steps: [
    { ...start, look: ['n1', 'n2'] },
    { id: 'promise', when: { mark: 'promised', node: 'west' }, look: ['east', 'west', 'logs'] },
    {
      id: 'crash',
      when: { kind: 'crash', node: 'r1' },
      look: ['n1', 'r1'],
      ask: { choices: ['commit', 'rollback', 'wait'], right: 'commit' },
    },
    {
      id: 'takeover',
      windowMs: outage,
      when: { mark: 'took the lease', node: 'n2' },
      look: ['n2', 'logs'],
    },
    {
      id: 'whole',
      windowMs: outage,
      when: { mark: 'committed', node: 'west' },
      look: ['east', 'west', 'logs'],
    },
  ],
  scenario: {
    ...steady,
    nodes: 2,
    config: { recoverEveryMs: 1_000, log: 'raft' },
    work: { script: [transfer(0, 1_200, 'n1')], timeoutMs: 800 },
    // A majority holds the decision, and n1 has not heard that yet.
    faults: [
      { do: 'crash', node: 'n1', at: 1_425, for: 2_575 },
      { do: 'crash', node: 'r1', at: 1_430, for: 2_570 },
    ],
    healMs: 4_000,
    quietMs: 500,
  },
  expect: { is: 'holds' },
  marks: ['took the lease', 'committed a part after a failure'],
}

const fourModes: TxExperiment = {
  ...staged,
  id: 'tx-four-modes',
  chapter: 'beyond',
  code: 'packages/tx/src/core/coordinator.ts##commit',
  cast: ['east'],
  windowMs: [0, 410],
  minutes: 4,
  after: ['tx-at', 'tx-tcc', 'tx-saga'],
  steps: [
    start,
    { id: 'first', when: { mark: 'moved', node: 'east' }, look: ['east', 'logs'] },
    {
      id: 'waiting',
      when: { mark: 'committed for now', node: 'east' },
      look: ['east', 'logs'],
      ask: { choices: ['all', 'three', 'two'], right: 'two' },
    },
    { id: 'times', when: { kind: 'ok', node: 'c3' }, look: ['logs'] },
    { id: 'price', look: ['east'] },
  ],
  scenario: {
    ...steady,
    nodes: 4,
    config: { ...steady.config, mode: 'all' },
    work: { script: nodeIds(4).map((node, client) => transfer(client, 0, node)), timeoutMs: 800 },
    faults: nodeIds(4).map((node) => ({ do: 'pause', node, at: 105, for: 150 })),
    healMs: 600,
  },
  expect: { is: 'holds' },
  marks: ['promised', 'committed for now', 'confirmed', 'moved'],
}

/** Several coordinators: one in the place of another, and four side by side. */
export const coordinatorExperiments: readonly TxExperiment[] = [fourModes, failover]

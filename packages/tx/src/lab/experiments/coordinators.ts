import { nodeIds } from '@lockstep/sim'
import { steady, transfer, type TxExperiment } from './steady.ts'

const failover: TxExperiment = {
  id: 'tx-raft-failover',
  minutes: 4,
  after: ['tx-half-told'],
  compare: ['tx-blocked'],
  steps: [
    { id: 'start', look: ['r1', 'r2', 'r3'] },
    { id: 'lease', when: { mark: 'took the lease', node: 'n1' }, look: ['n1', 'n2'] },
    { id: 'promise', when: { mark: 'promised', node: 'west' }, look: ['east', 'west', 'logs'] },
    {
      id: 'crash',
      when: { kind: 'crash', node: 'r1' },
      look: ['n1', 'r1'],
      ask: { choices: ['commit', 'rollback', 'wait'], right: 'commit' },
    },
    { id: 'takeover', when: { mark: 'took the lease', node: 'n2' }, look: ['n2', 'logs'] },
    { id: 'whole', when: { mark: 'committed', node: 'west' }, look: ['east', 'west', 'logs'] },
    { id: 'again', when: { kind: 'ok', node: 'c2' }, look: ['c2', 'verdict'] },
  ],
  scenario: {
    ...steady,
    config: { ...steady.config, log: 'raft' },
    work: { script: [transfer(0, 1_200, 'n1'), transfer(1, 3_400, 'n2')], timeoutMs: 800 },
    // A majority holds the decision, and n1 has not heard that yet.
    faults: [
      { do: 'crash', node: 'n1', at: 1_425, for: 2_575 },
      { do: 'crash', node: 'r1', at: 1_430, for: 2_570 },
    ],
    healMs: 4_000,
  },
  expect: { is: 'holds' },
  marks: ['took the lease', 'committed a part after a failure'],
}

const fourModes: TxExperiment = {
  id: 'tx-four-modes',
  minutes: 4,
  after: ['tx-global-lock', 'tx-late-try', 'tx-saga-forward'],
  steps: [
    { id: 'start', look: ['n1', 'n2', 'n3', 'n4'] },
    { id: 'first', when: { mark: 'moved', node: 'east' }, look: ['east', 'logs'] },
    {
      id: 'waiting',
      when: { mark: 'committed for now', node: 'west' },
      look: ['east', 'logs'],
      ask: { choices: ['all', 'three', 'two'], right: 'two' },
    },
    { id: 'decision', when: { mark: 'decided', node: 'n3' }, look: ['n1', 'n2', 'n3'] },
    { id: 'times', when: { kind: 'ok', node: 'c3' }, look: ['logs'] },
    { id: 'price', when: { kind: 'phase', name: 'final' }, look: ['verdict'] },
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

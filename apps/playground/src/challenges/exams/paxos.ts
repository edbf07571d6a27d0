import type { TimedFault } from '@lockstep/process'
import { agreement, type NodeOperation } from '@lockstep/sim'
import { paxos } from '../cards/replication.ts'
import type { Challenge } from '../challenge.ts'
import { protocolChallenge } from '../kinds/protocol-challenge.ts'
import { resultTypes } from '../kinds/result-type.ts'
import { apart, available, crash, cut, scenariosOf, slowDisk, twoDown } from './scenarios.ts'

const { steady, stormy } = scenariosOf(paxos, { nodes: 3, timeoutMs: 20_000, quietMs: 500 })
const propose = (node: string, value: string) => ({ type: 'Propose', node, value })
const rivals = [
  [0, 100, propose('n1', 'A')],
  [1, 500, propose('n2', 'B')],
] as const
/** Only n1 accepts A. Then n2 and n3 choose B. */
const halfAccepted = [...cut('n1', ['n2', 'n3'], 165, 1_000), ...cut('n2', ['n1'], 400, 1_999)]
const third = (node: string, value: string) =>
  steady(
    [...rivals, [2, 1_100, propose(node, value)]],
    [...halfAccepted, crash('n1', 350), apart(['n1 n3', 'n2'], 1_000, 1_999)],
  )
const chosenBy = (more: readonly TimedFault[], disk = {}) =>
  steady(
    [rivals[0], [1, 1_000, propose('n3', 'B')]],
    [apart(['n1 n2', 'n3'], 0, 900), apart(['n1', 'n2 n3'], 900, 1_999), ...more],
    disk,
  )
const faults = { crash: 3, partition: 3, 'cut-one-way': 3, slow: 1 }
const work = { clients: 3, operations: 6, thinkMs: 150, timeoutMs: 20_000 }

export const paxosChallenge: Challenge = protocolChallenge<
  NodeOperation & { readonly value: string }
>(paxos, {
  operation: ({ index, node }) => propose(node, String.fromCharCode(65 + ((index * 7) % 26))),
  attemptMs: 1_500,
  finalReads: [propose('n1', 'X'), propose('n3', 'Y')],
  replies: { Propose: resultTypes.string },
  judges: [agreement],
  trials: [
    { scenario: third('n1', 'C') },
    { scenario: third('n3', 'C') },
    // The requests of the first proposer arrive after the second one has finished.
    { scenario: steady(rivals, halfAccepted) },
    { scenario: chosenBy([crash('n2', 800)]) },
    ...[480, 700].map((at) => ({ scenario: chosenBy([crash('n2', at)], slowDisk) })),
    { scenario: steady([rivals[0], [1, 100, propose('n2', 'B')], [2, 100, propose('n2', 'C')]]) },
    { scenario: steady([rivals[0]], twoDown, { nodes: 5 }), demands: available },
    { scenario: steady(rivals, [apart(['n1 n3', 'n2 n4'], 0, 1_999)], { nodes: 4 }) },
  ],
  seeded: [stormy(faults, { work }), stormy(faults, { work }), stormy(faults, { work, nodes: 5 })],
  seeds: 150,
})

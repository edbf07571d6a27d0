/** Scenario builders for challenges. Faults name only links and times, so they apply to any submission's messages. */
import type { NodeId, TimedFault } from '@lockstep/process'
import {
  answersDespiteFaults,
  type Demand,
  type FaultProfile,
  type NodeOperation,
  nodeIds,
  type Scenario,
  type ScriptedOperation,
} from '@lockstep/sim'
import type { ChallengeCard } from '../card.ts'

/** Makes the scenarios of one challenge. */
export interface Scenarios {
  /** Messages take 20 ms and a sync takes 10 ms. A crash loses all that is not synced. */
  readonly steady: (
    script: readonly ScriptedOperation<NodeOperation & Readonly<Record<string, unknown>>>[],
    faults?: readonly TimedFault[],
    more?: Partial<Scenario>,
  ) => Scenario
  /**
   * Like `steady`, with near-instant syncs. The n-th message of an exchange then leaves at the same time
   * however often a submission syncs, so a fault can target it.
   */
  readonly fastSync: Scenarios['steady']
  /** Messages are lost, duplicated and reordered, and faults of these kinds come at random. */
  readonly chaotic: (kinds: FaultProfile['kinds'], more?: Partial<Scenario>) => Scenario
}

export function scenariosOf(
  { id }: ChallengeCard,
  { nodes, timeoutMs, quietMs }: { nodes: number; timeoutMs: number; quietMs: number },
): Scenarios {
  const common = { v: 1, lab: id, seed: 1, nodes, healMs: 2_000, quietMs } as const
  const withFixedDelays =
    (syncMinMs: number): Scenarios['steady'] =>
    (script, faults = [], more = {}) => ({
      ...common,
      net: { delayMinMs: 20, delaySpreadMs: 0, tailShare: 0 },
      disk: { syncMinMs, syncSpreadMs: 0, loseAll: 1 },
      work: { script, timeoutMs },
      faults,
      ...more,
    })
  return {
    steady: withFixedDelays(10),
    fastSync: withFixedDelays(1),
    chaotic: (kinds, more = {}) => ({
      ...common,
      net: { delaySpreadMs: 30, tailShare: 0.05, tailMs: 400, loss: 0.1, duplicate: 0.15 },
      disk: { syncMinMs: 5, syncSpreadMs: 40, loseAll: 0.8 },
      work: { clients: 4, operations: 20, thinkMs: 200, timeoutMs },
      faults: { everyMs: 150, kinds, settings: false },
      healMs: 1_200,
      ...more,
    }),
  }
}

export const crash = (node: NodeId, at: number, forMs = 50): TimedFault => ({
  do: 'crash',
  node,
  at,
  for: forMs,
})

/** Cuts the links from one participant to others, in that direction only. */
export const cut = (from: NodeId, to: readonly NodeId[], at: number, until: number): TimedFault[] =>
  to.map((other) => ({ do: 'cut', from, to: other, at, for: until - at }))

/** Drops the messages sent during an interval. Unlike a cut, it spares those already in flight. */
export const lose = (
  from: NodeId,
  to: readonly NodeId[],
  at: number,
  until: number,
): TimedFault[] =>
  to.map((other) => ({ do: 'lose', from, to: other, share: 1, at, for: until - at }))

/** Delays the messages sent on one link during an interval. */
export const delay = (
  from: NodeId,
  to: NodeId,
  by: number,
  at: number,
  until: number,
): TimedFault => ({
  do: 'slow',
  from,
  to,
  by,
  at,
  for: until - at,
})

/** Blocks these nodes' disk syncs during an interval. */
export const stall = (nodes: readonly NodeId[], at: number, until: number): TimedFault[] =>
  nodes.map((node) => ({ do: 'stall', node, by: until - at, at, for: until - at }))

/** Blocks these nodes' disk syncs from `at`, and crashes the nodes at `until`. */
export const powerLoss = (nodes: readonly NodeId[], at: number, until: number): TimedFault[] =>
  nodes.flatMap((node) => [...stall([node], at, until), crash(node, until)])

/** Separates groups of servers, such as 'n1 n2' and 'n3'. Clients reach them all. */
export const partition = (groups: readonly string[], at: number, until: number): TimedFault => ({
  do: 'partition',
  groups: groups.map((group) => group.split(' ')),
  at,
  for: until - at,
})

/** When a long outage ends: later than any plausible timeout in a submission. */
export const longMs = 12_000

/** The same scenario with a late heal, and with clients that wait for it. */
export const withLateHeal = (scenario: Scenario): Scenario => ({
  ...scenario,
  healMs: longMs,
  work: { ...scenario.work, timeoutMs: Math.max(scenario.work.timeoutMs, longMs - 1_000) },
})

/** Two of five nodes are down until the heal. */
export const twoDown: readonly TimedFault[] = [crash('n4', 0, 1_999), crash('n5', 0, 1_999)]

export const available: readonly Demand[] = [answersDespiteFaults()]

export const read = (node: NodeId) => ({ type: 'Read', node })

export const readsAt = (nodes: number): readonly NodeOperation[] => nodeIds(nodes).map(read)

/** Disables retries, which could apply the operation twice. */
export const withoutRetry = ({ node }: NodeOperation, attempt: number): NodeId | undefined =>
  attempt === 0 ? node : undefined

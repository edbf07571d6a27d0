/** The requests and faults of a test, which its seed decides before it begins. */
import type { Fault, Milliseconds, NodeId, TimedFault } from '@lockstep/process'
import { Draws, type Scenario, type ScriptedOperation, type Stream } from '@lockstep/sim'
import type { Operation } from '../workloads/calls.ts'
import type { TestState } from './test-state.ts'

/** The virtual time in which the programs start. However long that really takes, the requests begin here. */
export const setupMs: Milliseconds = 100

/** The timeout of the final reads. The simulator ends a run at twice this time after their planned start. */
const finalReadsMs = 900_000

export function scenarioOf(state: TestState): Scenario<object, Operation> {
  const { seed, nodeCount, timeLimitMs, recoveryMs, nemesis } = state.settings
  const draws = new Draws(seed)
  const healMs = setupMs + timeLimitMs
  const finals = finalReadsOf(state, healMs + recoveryMs)
  return {
    v: 1,
    lab: 'maelstrom',
    seed,
    nodes: nodeCount,
    work: {
      script: [...requestsOf(state, draws.stream('work')), ...finals],
      timeoutMs: finalReadsMs,
    },
    faults: [...new Set(nemesis)].flatMap((kind) => faultsOf(state, kind, draws.stream(kind))),
    healMs,
    quietMs: finals.length === 0 ? 0 : recoveryMs,
  }
}

/** Generates the clients' requests. Each client is pinned to one node. */
function requestsOf(
  { settings, workload, nodes }: TestState,
  stream: Stream,
): readonly ScriptedOperation<Operation>[] {
  const { rate, timeLimitMs, concurrency } = settings
  const randomInt = (bound: number): number => Math.floor(stream.next() * bound)
  const next = workload.requests(randomInt, settings)
  const script: ScriptedOperation<Operation>[] = []
  for (let atMs = 0; atMs < timeLimitMs; atMs += (stream.next() * 2_000) / rate) {
    const client = randomInt(concurrency)
    const operation = { node: nodes[client % nodes.length]!, request: next(), isFinal: false }
    script.push([client, setupMs + Math.floor(atMs), operation])
  }
  return script
}

/** Every node is read, also if there are fewer clients than nodes. The workload makes the requests. */
function finalReadsOf(
  { settings, workload, nodes }: TestState,
  atMs: Milliseconds,
): readonly ScriptedOperation<Operation>[] {
  if (workload.finalRead === undefined) return []
  return nodes.map((node, index) => [
    index % settings.concurrency,
    atMs,
    { node, request: { type: 'read' }, isFinal: true },
  ])
}

/** Faults and pauses alternate. The first fault begins in the first half of even a short test. */
function faultsOf(
  { settings, nodes }: TestState,
  kind: 'partition' | 'kill',
  stream: Stream,
): readonly TimedFault[] {
  const { timeLimitMs, nemesisIntervalMs } = settings
  if (kind === 'partition' && nodes.length === 1) return []
  const jittered = (meanMs: Milliseconds): Milliseconds =>
    Math.floor(meanMs * (0.5 + stream.next()))
  const faults: TimedFault[] = []
  for (let atMs = jittered(Math.min(nemesisIntervalMs, timeLimitMs / 3)); atMs < timeLimitMs; ) {
    const shuffled = nodes
      .map((id) => ({ id, rank: stream.next() }))
      .sort((a, b) => a.rank - b.rank)
      .map(({ id }) => id)
    const fault: Fault =
      kind === 'kill' ? { do: 'crash', node: shuffled[0]! } : partitionOf(shuffled, stream.next())
    const forMs = jittered(nemesisIntervalMs)
    faults.push({ ...fault, at: setupMs + atMs, for: forMs })
    atMs += forMs + jittered(nemesisIntervalMs)
  }
  return faults
}

/** Cuts off one node or a minority, or leaves one node as a bridge between two halves. */
function partitionOf(nodes: readonly NodeId[], random: number): Fault {
  const size = random < 1 / 3 ? 1 : Math.floor(nodes.length / 2)
  const bridges = random >= 2 / 3 && nodes.length > 2 ? 1 : 0
  return { do: 'partition', groups: [nodes.slice(0, size), nodes.slice(size + bridges)] }
}

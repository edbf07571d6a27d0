/** Additions to a scenario. A run is deterministic, so an edit leaves all earlier events as they were. */
import type { Milliseconds, NodeId, TimedFault } from '@lockstep/process'
import { nodeIds } from '@lockstep/sim'
import type { Step } from './steps.ts'
import { messageMs, type Script, type Workload } from './workload.ts'

/** Less than the time between two steps. */
export const instantMs = 0.5
export const downMs = 50
/** Faults may still come this long after the last request, which is two usual rounds of gossip. */
const settlingMs = 700
/** An answer may reserve a block of a finite resource at each start. */
const crashesMax = 4

/** Adds a request that reaches `node` at `atMs`. By default it has a client of its own. */
export function withRequest(
  workload: Workload,
  script: Script,
  [type, node, atMs]: readonly [type: string, node: NodeId, atMs: Milliseconds],
  client: number = Math.max(-1, ...script.work.script.map(([one]) => one)) + 1,
): Script {
  const { work, seed, healMs } = script
  // The seed shifts the values, so that concurrent ones come in both orders.
  const op = workload.operation(type, { index: work.script.length + (seed % 8), client, node })
  const sentMs = Math.max(0, Math.ceil(atMs - messageMs))
  return {
    ...script,
    work: { ...work, script: [...work.script, [client, sentMs, op]] },
    healMs: Math.max(healMs, sentMs + settlingMs),
  }
}

/** Adds faults, and postpones the heal until their last effect has ended. */
export function withFaults(script: Script, ...faults: readonly TimedFault[]): Script {
  const ends = faults.map((one) => one.at + (one.for ?? 0) + ('by' in one ? one.by : 0))
  return {
    ...script,
    faults: [...script.faults, ...faults],
    healMs: Math.max(script.healMs, ...ends.map((end) => Math.ceil(end) + 1)),
  }
}

/** The first crash of `node` keeps this share of its unsynced writes. */
export function torn(script: Script, node: NodeId, share: number): Script {
  return {
    ...script,
    disk: { ...script.disk, loseAll: 0 },
    forced: { [`crash ${node}#1`]: share },
  }
}

/** The same operations and faults, `by` later. */
export function postponed(script: Script, by: Milliseconds): Script {
  const { work, faults, healMs } = script
  return {
    ...script,
    work: { ...work, script: work.script.map(([client, atMs, op]) => [client, atMs + by, op]) },
    faults: faults.map((fault) => ({ ...fault, at: fault.at + by })),
    healMs: healMs + by,
  }
}

/** A client that never retries must still be waiting when a node gives up and answers. */
export function patient(script: Script, forMs: number): Script {
  return { ...script, work: { ...script.work, timeoutMs: script.work.timeoutMs + forMs } }
}

/** The same on a network and a disk that take a millisecond. */
export function fast(script: Script): Script {
  const { net, disk } = script
  return { ...script, net: { ...net, delayMinMs: 1 }, disk: { ...disk, syncMinMs: 1 } }
}

export function mayCrash({ faults, nodes }: Script, node: NodeId): boolean {
  const crashes = faults.filter((one) => one.do === 'crash' && one.node === node)
  return nodeIds(nodes).includes(node) && crashes.length < crashesMax
}

export function crashAt(node: NodeId, at: Milliseconds, forMs: Milliseconds = downMs): TimedFault {
  return { do: 'crash', node, at, for: forMs }
}

/** The sync that begins at `at` takes `by` longer. */
export function slowSync(node: NodeId, at: Milliseconds, by: Milliseconds): TimedFault {
  return { do: 'stall', node, by, at, for: Math.min(by, messageMs) }
}

/** No write of `node` from `at` on becomes durable, and after `forMs` the node crashes. */
export function powerLoss(node: NodeId, at: Milliseconds, forMs: Milliseconds): TimedFault[] {
  return [{ do: 'stall', node, by: forMs, at, for: forMs }, crashAt(node, at + forMs)]
}

type Sending = Pick<Step, 'node' | 'to' | 'atMs'>

/** Delays a message, and those that follow it on its link within `forMs`. */
export function late(
  { node, to, atMs }: Sending,
  by: Milliseconds,
  forMs: Milliseconds = instantMs,
): TimedFault {
  return { do: 'slow', from: node, to, by, at: atMs, for: forMs }
}

/** Loses a message, and those that follow it on its link within `forMs`. */
export function lost({ node, to, atMs }: Sending, forMs: Milliseconds = instantMs): TimedFault {
  return { do: 'lose', from: node, to, share: 1, at: atMs, for: forMs }
}

/** Separates some of the servers from the others. Clients reach them all. */
export function cutOff(
  some: readonly NodeId[],
  servers: readonly NodeId[],
  at: Milliseconds,
  forMs: Milliseconds,
): TimedFault[] {
  const others = servers.filter((id) => !some.includes(id))
  return some.length === 0 || others.length === 0
    ? []
    : [{ do: 'partition', groups: [some, others], at, for: forMs }]
}

/** Cuts `node` off, by default after all else, and asks the next node. The final reads would see what only `node` has. */
export function probed(
  workload: Workload,
  script: Script,
  node: NodeId,
  atMs: Milliseconds = script.healMs + 2 * messageMs,
): Script {
  const nodes = nodeIds(script.nodes)
  if (!workload.hasLosses || nodes.length === 1) return script
  const faults = cutOff([node], [...nodes, ...workload.services], atMs, settlingMs)
  const next = nodes[(nodes.indexOf(node) + 1) % nodes.length] ?? node
  const request = [workload.types.at(-1) ?? '', next, atMs + settlingMs - 250] as const
  return withRequest(workload, withFaults(script, ...faults), request)
}

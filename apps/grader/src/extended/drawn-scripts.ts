/** Draws requests and faults. As in swarm testing, each run has a few kinds of fault, and many of each. */
import type { Milliseconds, NodeId } from '@lockstep/process'
import type { Choices } from '../generation/choices.ts'
import { instantMs } from '../generation/edits.ts'
import type { Script, Workload } from '../generation/workload.ts'
import type { Draft } from './draft.ts'

type DrawFault = (draft: Draft, node: NodeId, atMs: Milliseconds, forMs: Milliseconds) => void

const burstMax = 450

/** An empty script with a drawn cluster, network and disk. These outlast the heal, so they are never very slow. */
export function drawnCluster(workload: Workload, choices: Choices): Script {
  const { empty, sizes, allSizes, hasLosses, hasDuplicates } = workload
  const isSteady = choices.chance(0.6)
  return {
    ...empty,
    seed: choices.seed(),
    nodes: choices.pick(choices.pick([[empty.nodes], sizes, allSizes])),
    net: {
      ...empty.net,
      delayMinMs: choices.pick(isSteady ? [1, 5, 20, 20] : [1, 5]),
      delaySpreadMs: isSteady ? 0 : choices.pick([5, 25]),
      loss: hasLosses ? choices.pick([0, 0, 0, 0.1, 0.3]) : 0,
      duplicate: hasDuplicates ? choices.pick([0, 0, 0, 0.3]) : 0,
    },
    disk: {
      ...empty.disk,
      syncMinMs: choices.pick([1, 1, 10, 10, 45]),
      loseAll: choices.pick([1, 1, 0]),
    },
  }
}

const delayOrLoss = (draft: Draft): Milliseconds | undefined =>
  draft.choices.chance(0.5) ? draft.duration() : undefined

const onLink: DrawFault = (draft, node, atMs, forMs) => {
  const [from = node, to = node] = draft.choices.some([node, ...peersOf(draft, node, 1)], 2)
  draft.disturb(from, to, atMs, forMs, delayOrLoss(draft))
}

const onAllLinks: DrawFault = (draft, node, atMs, forMs) => {
  const [by, isOutgoing] = [delayOrLoss(draft), draft.choices.chance(0.5)]
  for (const peer of draft.nodes)
    draft.disturb(isOutgoing ? node : peer, isOutgoing ? peer : node, atMs, forMs, by)
}

/** The clients that have begun are not heard, or hear nothing. Later ones overtake their retries. */
export const onClients: DrawFault = (draft, node, atMs, forMs) => {
  const { choices, script } = draft
  const [by, isReply] = [delayOrLoss(draft), choices.chance(0.4)]
  const begun = script.work.script.filter(([, sentMs]) => sentMs <= atMs + instantMs)
  for (const client of new Set(begun.slice(-choices.pick([1, 6])).map(([one]) => `c${one + 1}`)))
    draft.disturb(isReply ? node : client, isReply ? client : node, atMs, forMs, by)
}

const partition: DrawFault = (draft, node, atMs, forMs) =>
  draft.partition(draft.choices.minority(node, draft.nodes), atMs, forMs)

const crash: DrawFault = (draft, node, atMs, forMs) => {
  const { choices, nodes } = draft
  const victims = choices.chance(0.2) ? nodes : [node]
  draft.crash(victims, atMs, choices.pick([1, 1, 50, forMs]), choices.pick([0, draft.duration()]))
  if (choices.chance(0.3)) onClients(draft, node, atMs, 400 + forMs)
}

const stall: DrawFault = (draft, node, atMs, forMs) =>
  draft.stall(node, atMs, draft.duration(), forMs)

const pause: DrawFault = (draft, node, atMs, forMs) => draft.pause(node, atMs, forMs)

/** The kinds of fault that can have an effect. One that recurs is drawn more often. */
export function faultsOf({ workload, servers }: Draft): readonly DrawFault[] {
  return [
    onClients,
    ...(servers.length > 1 ? [onLink, onLink, onAllLinks, partition] : []),
    ...(workload.hasCrashes ? [crash, crash, stall] : []),
    ...(workload.hasPauses ? [pause] : []),
  ]
}

function peersOf({ choices, servers }: Draft, node: NodeId, count: number): readonly NodeId[] {
  return choices.some(
    servers.filter((id) => id !== node),
    count,
  )
}

/** Requests and faults at random times of one interval. */
export function addScattered(draft: Draft, fromMs: Milliseconds): void {
  const { choices, nodes, workload } = draft
  const spanMs = choices.pick([4 * draft.hopMs, 16 * draft.hopMs, 500, 1_000])
  const timeOf = (): Milliseconds => fromMs + choices.below(spanMs)
  const busy = choices.chance(0.5) ? nodes : [choices.pick(nodes), choices.pick(nodes)]
  const [first, clients] = [draft.clients, choices.pick([2, 3, 20, 20])]
  const type = choices.chance(0.25) ? workload.types[0] : undefined
  const length = choices.scaled(2, Math.min(20, 2 * workload.clientsMax))
  for (const [at, atMs] of Array.from({ length }, timeOf)
    .sort((a, b) => a - b)
    .entries())
    draft.request(choices.pick(busy), atMs, type, first + (at % clients))
  for (const fault of choices.some(faultsOf(draft), 1 + choices.below(3))) {
    for (let count = choices.scaled(1, 5); count > 0; count--) {
      const node = choices.pick(choices.pick([nodes, busy]))
      if (choices.chance(0.15)) fault(draft, node, fromMs, spanMs + draft.duration())
      else fault(draft, node, timeOf() + instantMs, draft.duration())
    }
  }
}

/** Partitions that follow each other, with requests in each. Most end in the middle of an operation. */
export function addPartitions(draft: Draft, fromMs: Milliseconds, count: number): void {
  const { choices, nodes, hopMs } = draft
  for (let left = count, atMs = fromMs; left > 0; left--) {
    const brief = choices.pick([1 + choices.below(5 * hopMs), 8 * hopMs, draft.duration()])
    const forMs = left === 1 ? 700 : brief
    const minority = choices.minority(choices.pick(nodes), nodes)
    const majority = nodes.filter((id) => !minority.includes(id))
    draft.partition(minority, atMs, forMs)
    for (let requests = choices.pick([1, 1, 2]); requests > 0; requests--) {
      const node = choices.pick(majority.length > 0 && choices.chance(0.85) ? majority : nodes)
      const type = draft.clients === 0 ? draft.workload.types[0] : undefined
      draft.request(node, atMs + 2 + choices.below(choices.pick([1, 3 * hopMs, brief])), type)
    }
    atMs += forMs
    if (choices.chance(0.2)) crash(draft, choices.pick(nodes), atMs, 1)
  }
}

/** Many operations, at once or one after another. Returns about how long they take. */
export function addBurst(draft: Draft, fromMs: Milliseconds): Milliseconds {
  const { choices, nodes, workload } = draft
  const count = draft.size(5, Math.min(choices.pick([15, 70, burstMax]), 30 * workload.clientsMax))
  const clients = Math.min(choices.pick([1, 3, count, count]), workload.clientsMax)
  const busy = choices.some(nodes, choices.pick([1, 1, 2, nodes.length]))
  const operationMs = draft.hopMs * (nodes.length > 1 ? choices.pick([2, 6]) : 2)
  const gapMs = choices.pick([0, 0, 1, draft.hopMs])
  const first = choices.chance(0.3) ? 0 : draft.clients
  for (let at = 0; at < count; at++) {
    const type = choices.chance(3 / count) ? undefined : workload.types[0]
    draft.request(choices.pick(busy), fromMs + at * gapMs, type, first + (at % clients))
  }
  return Math.max(count * gapMs, Math.ceil(count / clients) * operationMs)
}

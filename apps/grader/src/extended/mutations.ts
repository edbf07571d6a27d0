/** Variations of a script around one moment of its run. Most leave the run up to that moment as it was. */
import type { Milliseconds, TimedFault } from '@lockstep/process'
import { instantMs, patient, withFaults } from '../generation/edits.ts'
import type { Script } from '../generation/workload.ts'
import type { Draft } from './draft.ts'
import { addBurst, addPartitions, addScattered, faultsOf, onClients } from './drawn-scripts.ts'
import type { Moment } from './features.ts'

export type Mutation = (draft: Draft, moment: Moment) => void

const outageMsMax = 130_000
const callMs = 200
/** The default timeout of a `call`, and a short backoff. */
const attemptMs = callMs + 50

const request: Mutation = (draft, { node, atMs }) => {
  const { choices, nodes, hopMs } = draft
  const offsetMs = choices.pick([-1, 0, 1, choices.below(6 * hopMs) - 4 * hopMs, draft.duration()])
  const client = choices.chance(0.25) ? choices.below(draft.clients) : draft.clients
  const [asked, isConcurrent] = [choices.pick([node, choices.pick(nodes)]), choices.chance(0.5)]
  for (let count = choices.pick([1, 1, 1, 2, 3]); count > 0; count--)
    draft.request(asked, atMs + offsetMs, undefined, isConcurrent ? undefined : client)
  if (choices.chance(0.3)) draft.observe(draft.other(asked))
}

const fault: Mutation = (draft, { node, atMs }) => {
  const { choices, nodes } = draft
  const offsetMs = choices.pick([0, instantMs, instantMs, -draft.delayMs, -draft.duration()])
  const forMs = Math.max(0, -offsetMs) + choices.pick([instantMs, draft.duration(), 900])
  const victim = choices.chance(0.7) ? node : choices.pick(nodes)
  choices.pick(faultsOf(draft))(draft, victim, Math.max(0, atMs + offsetMs), forMs)
}

/** Replaces all that follows. Unsynced writes may be lost first, and other quorums are asked. */
const continuation: Mutation = (draft, { node, atMs }) => {
  const { choices, nodes } = draft
  const fromMs = atMs + instantMs + choices.pick([0, 0, draft.delayMs, 2 * draft.hopMs])
  draft.script = truncated(draft.script, fromMs)
  draft.crash(
    choices.pick([[], [], [node], [choices.pick(nodes)], nodes]),
    fromMs,
    1,
    choices.pick([0, 0, draft.duration()]),
  )
  if (choices.chance(0.3)) onClients(draft, node, fromMs, 900)
  if (choices.chance(0.25)) addScattered(draft, fromMs)
  else addPartitions(draft, fromMs, choices.pick([1, 1, 2, 3]))
}

/** Another node sends this one a request just before the moment, and the response is delayed. Meanwhile a newer operation completes. */
const overtaking: Mutation = (draft, { node, atMs }) => {
  const { choices, script, workload, delayMs, hopMs } = draft
  const asking = draft.other(node)
  const askedMs = Math.max(
    0,
    atMs - delayMs - choices.pick([1, 1, 2 * hopMs, choices.scaled(1, 60)]),
  )
  const keptMs = choices.pick([askedMs - 400, askedMs])
  draft.script = { ...script, work: truncated(script, keptMs).work }
  draft.request(asking, askedMs)
  const timeoutMs = choices.pick([callMs, callMs, draft.size(50, 1_000)])
  const by = Math.max(1, timeoutMs - 2 * hopMs - choices.scaled(1, 60))
  for (const from of draft.servers) {
    if (workload.services.includes(from)) draft.disturb(from, asking, askedMs, 1_000)
    else draft.disturb(from, asking, askedMs, choices.pick([3 * hopMs, by]), by)
  }
  draft.request(node, atMs + choices.pick([1, hopMs]), workload.types[0])
  draft.observe(asking)
}

/** What the node sends now stays in flight, or is lost, while a rival works in a majority that may include it. */
const preemption: Mutation = (draft, { node, atMs }) => {
  const { choices, nodes, hopMs } = draft
  const rival = choices.chance(0.2) ? node : draft.other(node)
  const forMs = choices.pick([hopMs + choices.below(8 * hopMs), draft.duration()])
  const by = choices.pick([forMs, forMs, undefined])
  if (choices.chance(0.5)) draft.script = truncated(draft.script, atMs)
  for (const to of nodes) draft.disturb(node, to, atMs, choices.pick([instantMs, forMs]), by)
  draft.request(rival, atMs + choices.pick([1, -choices.below(2 * hopMs)]))
  if (choices.chance(0.7))
    draft.partition(
      choices.minority(draft.other(rival), nodes),
      atMs + instantMs,
      choices.pick([forMs, 700]),
    )
}

/** A node forgets its latest requests, of which others may have heard. New ones overtake their retries. */
const amnesia: Mutation = (draft, { node, atMs }) => {
  const { choices, workload, hopMs, delayMs } = draft
  const unsyncedMs = choices.pick([2, 4 * hopMs, 350])
  const crashMs = atMs + instantMs
  draft.script = truncated(draft.script, crashMs)
  for (let count = choices.below(4); count > 0; count--) {
    draft.disturb(`c${(draft.clients % workload.clientsMax) + 1}`, node, crashMs, 700)
    draft.request(node, atMs - unsyncedMs, workload.types[0])
  }
  draft.crash([node], crashMs, 1, unsyncedMs + 1)
  if (choices.chance(0.4))
    draft.partition(choices.some(draft.nodes, 1), crashMs + delayMs, draft.duration())
  for (let count = choices.pick([1, 1, 2]); count > 0; count--)
    draft.request(node, crashMs + choices.pick([2, draft.duration()]), workload.types[0])
}

/** Removes a fault, or changes when it begins or ends. */
const changedFault: Mutation = (draft) => {
  const { choices, script } = draft
  const chosen = choices.pick<TimedFault | undefined>(script.faults)
  if (chosen === undefined) return
  const changed = choices.pick([
    [],
    [{ ...chosen, at: moved(draft, chosen.at) }],
    [{ ...chosen, for: moved(draft, chosen.for ?? 0) + instantMs }],
    ['by' in chosen ? { ...chosen, by: draft.duration() } : chosen],
  ])
  const faults = script.faults.filter((one) => one !== chosen)
  draft.script = withFaults({ ...script, faults }, ...changed)
}

const movedRequest: Mutation = (draft) => {
  const { work } = draft.script
  const chosen = draft.choices.below(work.script.length)
  const script = work.script.map(
    ([client, atMs, op], at) => [client, at === chosen ? moved(draft, atMs) : atMs, op] as const,
  )
  draft.script = { ...draft.script, work: { ...work, script } }
}

/** Draws other values, and other random numbers for the answer. */
const reseeded: Mutation = (draft) => {
  draft.script = { ...draft.script, seed: draft.choices.seed() }
}

/**
 * Tests what a reply has promised. Nodes may crash, which also ends their retries, and then two quorums are read,
 * of which the first mostly lacks the node that replied.
 */
export const audit: Mutation = (draft, { node, atMs }) => {
  const { choices, nodes, workload, hopMs } = draft
  const fromMs = atMs + instantMs
  const forMs = 8 * hopMs + choices.pick([20, 20, 400]) + 400 * workload.services.length
  draft.script = truncated(draft.script, fromMs)
  const crashed = choices.pick([[], choices.some(nodes, 1), nodes, nodes])
  draft.crash(crashed, fromMs, draft.delayMs)
  for (const [at, left] of [
    choices.pick([node, node, choices.pick(nodes)]),
    choices.pick(nodes),
  ].entries()) {
    const minority = choices.minority(left, nodes)
    const [asked = node] = choices.some(
      nodes.filter((id) => !minority.includes(id)),
      1,
    )
    draft.partition(minority, fromMs + at * forMs, forMs)
    draft.request(asked, fromMs + at * forMs + 2 * draft.delayMs + 1, workload.types.at(-1))
  }
}

/** The faults in force, or a new one, last long. Clients keep waiting, in case that a node gives up and answers. */
export const outage: Mutation = (draft, moment) => {
  const { choices } = draft
  const msMax = choices.pick([3_000, 3_000, 15_000, 15_000, outageMsMax])
  // A number of the answer is a time, or counts attempts.
  const limitMs = choices.pick([
    draft.size(300, msMax),
    attemptMs * draft.size(3, msMax / attemptMs),
  ])
  const by = limitMs + choices.below(900) - 200
  const atMs = choices.chance(0.1) ? 0 : moment.atMs
  draft.script = patient(stretched(draft.script, atMs + instantMs, by), by)
  if (choices.chance(0.6)) addLasting(draft, { ...moment, atMs }, by)
  if (choices.chance(0.5)) request(draft, { ...moment, atMs: atMs + choices.pick([0, by - 100]) })
}

/** From `min` to `max` operations come in between, or before all else, while the faults in force last. */
export const burstOf =
  (min: number, max: number): Mutation =>
  (draft, moment) => {
    const { choices, script: before } = draft
    const atMs = choices.chance(0.4) ? 0 : moment.atMs
    const forMs = addBurst(
      draft,
      atMs,
      draft.size(min, Math.min(max, 30 * draft.workload.clientsMax)),
    )
    const added = draft.script.work.script.slice(before.work.script.length)
    const later = stretched(before, atMs, forMs)
    const script = [...later.work.script, ...added].sort((a, b) => a[1] - b[1])
    draft.script = { ...later, work: { ...later.work, script } }
    if (choices.chance(0.4))
      addLasting(draft, { ...moment, atMs }, choices.pick([forMs, 1 + choices.below(forMs)]))
  }

/** One that recurs is drawn more often. */
const smallMutations: readonly Mutation[] = [
  ...[request, fault, continuation].flatMap((one) => [one, one, one]),
  preemption,
  preemption,
  overtaking,
  overtaking,
  (draft, moment) => (draft.workload.hasCrashes ? amnesia : overtaking)(draft, moment),
  changedFault,
  movedRequest,
  reseeded,
]

/** One or two mutations that keep a run small. */
export const smallMutation: Mutation = (draft, moment) => {
  for (let count = draft.choices.pick([1, 2]); count > 0; count--)
    draft.choices.pick(smallMutations)(draft, moment)
}

function addLasting(draft: Draft, { node, atMs }: Moment, forMs: Milliseconds): void {
  const { choices, nodes, workload } = draft
  if (workload.hasCrashes && choices.chance(0.3))
    draft.crash(choices.pick([[node], nodes]), atMs + forMs, 1, forMs)
  else choices.pick(faultsOf(draft))(draft, node, atMs, forMs)
}

function moved(draft: Draft, atMs: Milliseconds): Milliseconds {
  return Math.max(0, atMs + draft.choices.pick([-1, 1]) * draft.choices.scaled(1, 300))
}

/** The script without what begins after `atMs`. Its faults end then. */
export function truncated(script: Script, atMs: Milliseconds): Script {
  const work = { ...script.work, script: script.work.script.filter(([, ms]) => ms <= atMs) }
  const faults = script.faults
    .filter(({ at }) => at < atMs)
    .map((one) => ({ ...one, for: Math.min(one.for ?? atMs, atMs - one.at) }))
  return withFaults({ ...script, work, faults: [], healMs: Math.ceil(atMs) + 1 }, ...faults)
}

/** Inserts time at `atMs`. Late messages and slow syncs of that moment are delayed by it too. */
function stretched(script: Script, atMs: Milliseconds, by: Milliseconds): Script {
  const later = (ms: Milliseconds): Milliseconds => (ms >= atMs ? ms + by : ms)
  const faults = script.faults.map((one): TimedFault => {
    const endMs = one.at + (one.for ?? script.healMs - one.at)
    const times = { at: later(one.at), for: later(endMs) - later(one.at) }
    return 'by' in one && one.at < atMs && endMs + one.by >= atMs
      ? { ...one, ...times, by: one.by + by }
      : { ...one, ...times }
  })
  const operations = script.work.script.map(([client, ms, op]) => [client, later(ms), op] as const)
  const work = { ...script.work, script: operations }
  return withFaults({ ...script, work, faults: [], healMs: script.healMs + by }, ...faults)
}

/** Variations of a script around one moment of its run. Most leave the run up to that moment as it was. */
import type { Milliseconds, TimedFault } from '@lockstep/process'
import { instantMs, withFaults } from '../generation/edits.ts'
import type { Script } from '../generation/workload.ts'
import type { Draft } from './draft.ts'
import { addBurst, addPartitions, addScattered, faultsOf, onClients } from './drawn-scripts.ts'
import type { Moment } from './features.ts'

type Mutation = (draft: Draft, moment: Moment) => void

const outageMsMax = 130_000

const request: Mutation = (draft, { node, atMs }) => {
  const { choices, nodes, hopMs } = draft
  const offsetMs = choices.pick([0, 1, choices.below(6 * hopMs) - 4 * hopMs, draft.duration()])
  const client = choices.chance(0.25) ? choices.below(draft.clients) : draft.clients
  for (let count = choices.pick([1, 1, 1, 2, 3]); count > 0; count--)
    draft.request(choices.pick([node, choices.pick(nodes)]), atMs + offsetMs, undefined, client)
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
  draft.crash(choices.pick([[], [], [node], [choices.pick(nodes)], nodes]), fromMs, 1)
  if (choices.chance(0.3)) onClients(draft, node, fromMs, 900)
  if (choices.chance(0.25)) addScattered(draft, fromMs)
  else addPartitions(draft, fromMs, choices.pick([1, 1, 2, 3]))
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

/** The faults in force last much longer. Clients keep waiting, in case that a node gives up and answers. */
const outage: Mutation = (draft, { atMs }) => {
  const { choices } = draft
  const by = draft.size(300, choices.pick([3_000, 15_000, outageMsMax])) + choices.below(600) - 290
  const script = stretched(draft.script, choices.chance(0.2) ? 0 : atMs, by)
  draft.script = { ...script, work: { ...script.work, timeoutMs: script.work.timeoutMs + by } }
}

/** Many operations come in between, or before all else, while the faults in force last. */
const burst: Mutation = (draft, moment) => {
  const atMs = draft.choices.chance(0.3) ? 0 : moment.atMs
  const before = draft.script
  const forMs = addBurst(draft, atMs)
  const added = draft.script.work.script.slice(before.work.script.length)
  const later = stretched(before, atMs, forMs)
  const script = [...later.work.script, ...added].sort((a, b) => a[1] - b[1])
  draft.script = { ...later, work: { ...later.work, script } }
}

/** The mutations that keep a run small. One that recurs is drawn more often. */
export const smallMutations: readonly Mutation[] = [
  ...[request, fault, continuation].flatMap((one) => [one, one, one]),
  changedFault,
  movedRequest,
  reseeded,
]

export const largeMutations: readonly Mutation[] = [outage, burst, burst]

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

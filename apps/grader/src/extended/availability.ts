import type { Milliseconds } from '@lockstep/process'
import { answersDespiteFaults, type Demand, type Run } from '@lockstep/sim'
import { cutOff, patient, withFaults, withRequest } from '../generation/edits.ts'
import { stepsOf } from '../generation/steps.ts'
import { type Script, syncMs } from '../generation/workload.ts'
import type { Draft } from './draft.ts'
import { truncated } from './mutations.ts'

/** Rivals that outbid each other keep writing, whereas a node that waits for a lost peer does not. */
const waitingWritesMax = 100

/**
 * From `atMs` on, a node has only the peers that it may need, and gets one more request. The result gives the
 * script in which that request has `forMs` for its reply.
 */
export function partitionedFrom(draft: Draft, atMs: Milliseconds): (forMs: Milliseconds) => Script {
  const { choices, nodes, workload } = draft
  const { net, disk } = draft.script
  const syncMinMs = Math.min(syncMs, disk?.syncMinMs ?? syncMs)
  const calm = { ...draft.script, net: { ...net, loss: 0 }, disk: { ...disk, syncMinMs } }
  const before = truncated(calm, atMs)
  const size = workload.availableWith === 'majority' ? Math.floor(nodes.length / 2) + 1 : 1
  const side = choices.some(nodes, size)
  const requestMs = before.healMs + 100
  const asked = withRequest(workload, before, [
    choices.pick(workload.types),
    choices.pick(side),
    requestMs,
  ])
  return (forMs) =>
    patient(withFaults(asked, ...cutOff(side, nodes, atMs, requestMs - atMs + forMs)), forMs)
}

/** The client of the last operation gets its reply before the heal. */
export const answersLastRequest: Demand = {
  judge(history, scenario, messages) {
    const [last = 0] = scenario.work.script.at(-1) ?? []
    const own = history.filter(({ client }) => client === `c${last + 1}`)
    return answersDespiteFaults().judge(own, scenario, messages)
  },
}

export function waitsForLostPeer(run: Run): boolean {
  const { verdict } = run
  if (verdict.is !== 'violated' || verdict.by !== 'availability') return false
  return stepsOf(run).filter(({ is }) => is === 'write').length < waitingWritesMax
}

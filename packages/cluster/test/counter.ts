import type { Build, NodeId } from '@lockstep/process'
import type { Lab } from '@lockstep/sim'
import { counterClient, counterLab } from '@lockstep/testing/counter-lab'
import { liveScenario, serversOf } from '../src/live-scenario.ts'

const countOf = (view: unknown): number => (view as { readonly count: number }).count

/** The counter of the simulator's tests as a live lab. It is ready once it has counted something. */
export const lab: Lab = {
  ...(counterLab as unknown as Lab),
  // A real connection and a real sync can take far longer than the simulated ones.
  client: counterClient(({ work }) => work.timeoutMs),
  live: { config: {} },
  views: {
    ...(counterLab.views as Lab['views']),
    journal: {
      levels: { 'came back with its count': 'info', 'was refused': 'warn' },
      standing: (view) => ({ text: 'counts', facts: { count: countOf(view) } }),
    },
    measures: (view) => ({
      isReady: countOf(view) > 0,
      values: [{ name: 'count', text: 'Additions.', type: 'gauge', value: countOf(view) }],
    }),
  },
}

/** How one of the founders is built. */
export function buildOf(id: NodeId): Build {
  const founder = serversOf(lab, liveScenario(lab, { nodes: 2 })).find((one) => one.id === id)
  if (founder === undefined) throw new Error(`${id} is not a founder`)
  return founder.build
}

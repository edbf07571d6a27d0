import { liveScenario } from '@lockstep/cluster'
import type { Lab, ResolvedScenario } from '@lockstep/sim'
import type { LiveSource } from '../session/live-protocol.ts'

/** What a live run does in place of the user's scenario. */
export interface LivePlan {
  /** The scenario from which nodes and clients are built. */
  readonly scenario: ResolvedScenario
}

/** Plans a live run. Throws if the lab cannot run it live. */
export function planLive(lab: Lab, source: LiveSource): LivePlan {
  const given =
    'scenario' in source ? { ...source.scenario, settings: source.scenario.config } : source
  const { nodes, flaws = [] } = given
  const settings = { ...given.settings, ...lab.live?.config }
  return { scenario: liveScenario(lab, { nodes, flaws, settings }) }
}

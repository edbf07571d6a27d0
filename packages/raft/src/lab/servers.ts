import type { NodeId } from '@lockstep/process'
import { nodeIds, type ResolvedScenario } from '@lockstep/sim'
import type { RaftConfig } from '../core/config.ts'
import { paper, type Rules } from '../core/rules.ts'
import type { StoreConfig } from '../store/config.ts'
import type { StoreContext, StoreNode } from '../store/node.ts'
import { withChangedLimits } from './changing-limits.ts'
import { storeWith } from './flaws.ts'
import { foundedByMajority } from './founding.ts'
import type { LabOp } from './judges.ts'
import type { RaftLabConfig } from './work.ts'

type Scenario = ResolvedScenario<RaftLabConfig, LabOp>
type Build = (context: StoreContext) => StoreNode

/** The settings of the nodes, without those of the clients. */
function nodeConfig(config: RaftLabConfig): RaftConfig & StoreConfig {
  const {
    attemptTimeoutMs: _,
    readsFrom: _r,
    pipelineMax: __,
    voters: _voters,
    foundedBy: _f,
    limitsChange: _l,
    ...rest
  } = config
  return rest
}

/**
 * Builds the nodes. With `voters` set, the nodes after the first `voters` wait until the cluster
 * adds them.
 */
export function servers(
  { nodes, config, flaws: broken }: Scenario,
  own: Partial<Rules> = {},
): { id: NodeId; build: Build }[] {
  const ids = nodeIds(nodes)
  const { voters } = config
  const founders = voters === 0 ? ids : ids.slice(0, voters)
  const store = storeWith(broken)
  const rules = { ...(config.foundedBy === 'majority' ? foundedByMajority : paper), ...own }
  return ids.map((id) => {
    const options = { ...nodeConfig(config), nodes: founders.includes(id) ? founders : [] }
    const changing = (context: StoreContext) =>
      store(withChangedLimits(options, context), rules)(context)
    return { id, build: config.limitsChange ? changing : store(options, rules) }
  })
}

/** Builds a node that is none of the founders, and waits until the cluster adds it. */
export function newcomer({ config, flaws: broken }: Scenario): Build {
  return storeWith(broken)({ ...nodeConfig(config), nodes: [] })
}

import type { NodeId } from '@lockstep/process'
import { inTurn } from '@lockstep/process/replication'
import { nodeIds, type ResolvedScenario, type ServerDefinition } from '@lockstep/sim'
import { firstLeaderOf, refuseTextbookFlaws } from '@lockstep/sim/internal'
import type { RaftConfig } from '#library/core/config'
import { paper, type Rules } from '#library/core/rules'
import type { StoreConfig, StoreOptions } from '#library/store/config'
import type { StoreContext, StoreNode } from '#library/store/node'
import { withChangedLimits } from './changing-limits.ts'
import { deployed } from './deployment/deploy.ts'
import { storeWith } from './flaws.ts'
import { majorityBootstrap } from './majority-bootstrap.ts'
import type { LabOp } from './operations.ts'
import { TextbookNode } from './textbook/node.ts'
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
    spares: _s,
    losesQuorum: _q,
    bootstrapMode: _b,
    foundedBy: _f,
    limitsChange: _l,
    textbook: _t,
    forwards: _w,
    blocksOnSync: _y,
    electsAtStart: _e,
    strictReconfigCheck: _c,
    ...rest
  } = config
  // The paper also measures a timeout without randomness, which the library refuses. A microsecond is none.
  const { electionTimeoutMinMs: min, electionTimeoutMaxMs: max } = rest
  return min === max ? { ...rest, electionTimeoutMaxMs: max + 0.001 } : rest
}

/** The nodes that bootstrap the cluster. All others wait until it adds them. */
export function initialMembersOf({ nodes, config: { voters } }: Scenario): readonly NodeId[] {
  return nodeIds(voters === 0 ? nodes : Math.min(voters, nodes))
}

/** Longer than a message is delayed in a swarm, as the delay of a live node is. */
const bootstrapDelayMs = 500

/** Builds the nodes and the spare ones, each for its first disk and for a later one. */
export function servers(scenario: Scenario, overrides: Partial<Rules> = {}): ServerDefinition[] {
  const { nodes, config, flaws } = scenario
  if (config.textbook !== undefined) {
    refuseTextbookFlaws(flaws)
    return textbookServers(nodeIds(nodes), config)
  }
  const initialMembers = initialMembersOf(scenario)
  const store = storeWith(flaws)
  const rules = { ...(config.foundedBy === 'majority' ? majorityBootstrap : paper), ...overrides }
  const buildOf = (options: StoreOptions): Build =>
    config.limitsChange
      ? (context) => store(withChangedLimits(options, context), rules)(context)
      : store(options, rules)
  const drawnLeader =
    config.electsAtStart === true ? inTurn(initialMembers, scenario.seed) : undefined
  const firstLeader = firstLeaderOf(scenario, initialMembers) ?? drawnLeader
  const afterDiskLoss =
    config.bootstrapMode === 'always' ? { bootstrapDelayMs } : { bootstrap: false }
  return nodeIds(nodes + (config.spares ?? 0)).map((id) => {
    const options = {
      ...nodeConfig(config),
      nodes: initialMembers.includes(id) ? initialMembers : [],
    }
    return {
      id,
      build: deployed(buildOf(options), scenario, id === firstLeader),
      replacement: deployed(buildOf({ ...options, ...afterDiskLoss }), scenario),
    }
  })
}

function textbookServers(nodes: readonly NodeId[], config: RaftLabConfig): ServerDefinition[] {
  const build: ServerDefinition['build'] = (context) =>
    new TextbookNode(context, nodes, { ...config, ...config.textbook })
  return nodes.map((id) => ({ id, build }))
}

/** Builds a node that is not an initial member, and waits until the cluster adds it. */
export function newcomer(scenario: Scenario): Build {
  const { config, flaws } = scenario
  return deployed(storeWith(flaws)({ ...nodeConfig(config), nodes: [] }), scenario)
}

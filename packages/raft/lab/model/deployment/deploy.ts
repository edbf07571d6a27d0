/** What stands around the same core in a deployment such as etcd's: the settings, and the parts that they switch on. */
import { brokenContext, type ResolvedScenario } from '@lockstep/sim'
import { electionTimer } from '#library/core/election/elections'
import type { StoreContext, StoreNode } from '#library/store/node'
import { replace } from '../replace.ts'
import { blockOnSync } from './blocking-sync.ts'
import { drainBeforeTransfer } from './draining.ts'
import { forwardRequests } from './forwarding.ts'
import { remarkOnLeases } from './lease-remarks.ts'
import { reportMemberHealth } from './member-health.ts'
import { takePinnedWrites } from './pinned-writes.ts'
import { remarkOnCampaigns } from './remarks.ts'

/** How the nodes are run. All are off by default. */
export interface Deployment {
  /** Whether a client uses the nearest member, which forwards to the leader. Otherwise it looks for the leader. */
  readonly forwards?: boolean
  /** Whether a node sends nothing while its disk syncs. */
  readonly blocksOnSync?: boolean
  /** Whether one node begins the first election at once, much as etcd advances its clock at the start. */
  readonly electsAtStart?: boolean
  /** Whether no member is added while a voter is missing, as under etcd's `--strict-reconfig-check`. */
  readonly strictReconfigCheck?: boolean
}

type Run = Pick<ResolvedScenario<Deployment>, 'config' | 'isSearched'>
type Build = (context: StoreContext) => StoreNode

/**
 * Adds a deployment's parts to a node. `leadsFirst` lets it campaign as soon as the cluster starts. A search goes
 * without the remarks and pinned writes: it uses neither, and would take ten times as long to read their closures.
 */
export function deployed(build: Build, { config, isSearched }: Run, leadsFirst = false): Build {
  const { forwards = false, blocksOnSync = false } = config
  return (context) => {
    const runtime = forwards || blocksOnSync ? brokenContext(context, {}) : context
    const node = build(runtime)
    if (!isSearched) {
      remarkOnCampaigns(node, context)
      remarkOnLeases(node, context)
    }
    if (blocksOnSync) blockOnSync(node, runtime)
    if (forwards) {
      forwardRequests(node, runtime)
      drainBeforeTransfer(node, runtime)
    }
    if (!isSearched) takePinnedWrites(node, context, forwards)
    if (config.strictReconfigCheck === true) reportMemberHealth(node, context)
    if (leadsFirst && context.incarnation === 1) {
      replace(node, 'start', (start) => (saved) => {
        start(saved)
        context.setTimer(electionTimer, 0)
      })
    }
    return node
  }
}

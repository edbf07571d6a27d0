import { bootstrapOf, type EmbeddedOptions } from '@lockstep/host'
import { InvalidOptionError } from '@lockstep/process/async'
import { withElection } from '../bootstrap-delay.ts'
import type { RaftOptions } from '../index.ts'

/**
 * The initial voters of a node's cluster, and whether and when the node bootstraps it.
 *
 * @throws `InvalidOptionError` if the node would both join and bootstrap.
 */
export function foundingOf(
  options: EmbeddedOptions & { readonly join?: boolean },
  electionTimeoutMaxMs: number,
): Pick<RaftOptions, 'nodes' | 'bootstrap' | 'bootstrapDelayMs'> {
  if (options.join !== true) {
    const nodes = Object.keys(options.peers)
    return { nodes, ...withElection(bootstrapOf(options), electionTimeoutMaxMs) }
  }
  // A node that joins starts no bootstrap, but votes for that of an initial node which lists it.
  if (options.bootstrap === undefined) return { nodes: [] }
  if (!options.bootstrap) return { nodes: [], bootstrap: false }
  throw new InvalidOptionError('a node cannot both join a cluster and bootstrap one')
}

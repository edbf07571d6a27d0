import type { EmbeddedOptions } from '@lockstep/host'
import { bootstrapOf } from '@lockstep/host/internal'
import type { Clock } from '@lockstep/process'
import { InvalidOptionError } from '@lockstep/process/async'
import { withElection } from '../bootstrap-delay.ts'
import type { RaftNode, RaftOptions } from '../index.ts'

/**
 * The initial voters of a node's cluster, and whether and when the node bootstraps it.
 *
 * @throws `InvalidOptionError` if the node would both join and bootstrap.
 */
export function bootstrapOptionsOf(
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

/** A bootstrap delay of this length leaves a first call enough of its default timeout. */
const harmlessDelayMs = 2500
const pollIntervalMs = 50

/** Waits out a default bootstrap delay that long election timeouts have stretched, unless a leader comes first. */
export async function awaitBootstrapDelay(
  clock: Pick<Clock, 'elapsed' | 'sleep'>,
  { raft }: Pick<RaftNode, 'raft'>,
  { bootstrap, bootstrapDelayMs = 0 }: Pick<RaftOptions, 'bootstrap' | 'bootstrapDelayMs'>,
  given: Pick<EmbeddedOptions, 'bootstrapDelayMs'>,
): Promise<void> {
  if (given.bootstrapDelayMs !== undefined) return
  if (bootstrap === false || bootstrapDelayMs <= harmlessDelayMs) return
  const until = clock.elapsed() + bootstrapDelayMs
  while (raft.log.last === 0 && raft.leader === undefined && clock.elapsed() < until) {
    await clock.sleep(pollIntervalMs)
  }
}

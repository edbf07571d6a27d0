import type { NodeId } from '@lockstep/process'
import type { Configuration, MembershipChange } from '../configuration.ts'
import type { CallOptions, ChangeOptions } from './call-options.ts'
import { orThrow } from './raft-error.ts'
import type { TryRaftClient } from './try-client.ts'

/** The calls about the cluster itself. They are the same for every state machine. */
export abstract class ClusterClient {
  abstract readonly try: Pick<TryRaftClient, 'transferLeadership' | 'changeMembership' | 'members'>

  /**
   * Asks the leader to transfer leadership to another voter. Resolves once the transfer began. The
   * leader gives it up after an election timeout.
   */
  async transferLeadership(to: NodeId, options?: CallOptions): Promise<void> {
    orThrow(await this.try.transferLeadership(to, options))
  }

  /** Changes the members of the cluster, all steps at once. Returns the committed configuration. */
  async changeMembership(
    change: MembershipChange,
    options?: ChangeOptions,
  ): Promise<Configuration> {
    return orThrow(await this.try.changeMembership(change, options))
  }

  /** The members of the cluster, according to its leader. */
  async members(options?: CallOptions): Promise<Configuration> {
    return orThrow(await this.try.members(options))
  }
}

import type { NodeId, Port } from '@lockstep/process'
import type { Format } from './core/format.ts'
import type { CallOptions, ChangeOptions, ReadOptions } from './core/client/call-options.ts'
import type { Configuration, MembershipChange } from './core/configuration.ts'
import { orThrow } from './core/client/raft-error.ts'
import { type RaftClientOptions, TryRaftClient } from './core/client/try-client.ts'
import { StoreMethods } from './deprecated.ts'

/**
 * A client of a replicated state machine. It finds the leader, and retries a command until its outcome is
 * known.
 *
 * A retry reuses the command's session and sequence number, so every command is applied once, even if the
 * leader changes. Concurrent commands are applied in any order. For a fixed order, wait for the first command
 * before you propose the second. If a session expires while no command is in flight, the client opens a new
 * one.
 *
 * A call that does not succeed rejects with a `RaftError`. Give each client its own port: a node treats a
 * second session request from the same port as a retry of the first.
 */
export class RaftClient<Command = unknown, Result = unknown, Query = unknown> extends StoreMethods {
  /** The same calls, returning outcomes instead of rejecting. */
  readonly try: TryRaftClient<Command, Result, Query>

  /** `format` is the state machine's serialization format, if it has one. */
  constructor(
    port: Port,
    options: RaftClientOptions,
    format?: Partial<Format<Command, Result, unknown, Query>>,
  ) {
    super(port, options)
    this.try = new TryRaftClient(port, options, format)
  }

  /** Proposes a command, waiting for a free in-flight slot if necessary. Returns the state machine's result. */
  async propose(command: Command, options?: CallOptions): Promise<Result> {
    return orThrow(await this.try.propose(command, options))
  }

  /** Runs a read-only query. Any node may serve it, and the result is linearizable. */
  async query(query: Query, options?: ReadOptions): Promise<Result> {
    return orThrow(await this.try.query(query, options))
  }

  /**
   * Asks the leader to transfer leadership to another voter. Resolves once the transfer has begun, which does not
   * mean that `to` will lead: the leader aborts the transfer after an election timeout.
   */
  async transferLeadership(to: NodeId, options?: CallOptions): Promise<void> {
    orThrow(await this.try.transferLeadership(to, options))
  }

  /** Applies all steps of a membership change together. Returns the committed configuration. */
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

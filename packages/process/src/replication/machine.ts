/**
 * A state machine that both Raft and ZAB can replicate: a counter, a store of keys, a queue.
 *
 * Every node has a copy and applies the same commands in the same order. So `apply` may depend only on
 * the state and the command, and never on a clock or a random number. Commands, queries, results and
 * states are plain data, as in JSON. A result must fit into a message of the host.
 */
export interface ReplicatedMachine<
  Command = unknown,
  Result = unknown,
  State = unknown,
  Query = unknown,
> {
  /** Applies one committed command. Its client gets the result. */
  apply(command: Command): Result
  /** Runs a read-only query. */
  query(query: Query): Result
  /** Takes a snapshot of the state. Later calls of `apply` must not change what was returned. */
  save(): State
  /** Restores a snapshot from this node or another. */
  restore(state: State): void
  /** Validates client input. By default any plain data is accepted. */
  readonly format?: {
    isCommand?(value: unknown): boolean
    isQuery?(value: unknown): boolean
  }
}

import type { Milliseconds } from '@lockstep/process'

/** The least that Lockstep needs from Redis. Implement it for a client library that has no adapter. */
export interface RedisCommands {
  /**
   * Runs a Lua script (`EVAL`) as one atomic step. Resolves with a list of strings. If it rejects,
   * the script may have run or not. Calls that overlap may run in any order.
   */
  eval(
    script: string,
    keys: readonly string[],
    values: readonly string[],
  ): Promise<readonly string[]>
}

/** A Redis server or cluster, as every package takes it. `redisDriver` makes one from a client. */
export interface RedisDriver extends RedisCommands {
  /**
   * Calls `heard` with each message of a channel (`SUBSCRIBE`). Resolves once the server has
   * subscribed. After a lost connection it subscribes again by itself. A second call for the same channel
   * replaces the first one.
   */
  subscribe(channel: string, heard: (message: string) => void): Promise<void>
  /**
   * Waits until so many replicas have all earlier writes of this connection, at most for `forMs`
   * (`WAIT`). Resolves with how many have them. A cluster and a pool have no such command.
   */
  wait?(replicas: number, forMs: Milliseconds): Promise<number>
  /**
   * A value that changes whenever the client connects anew. `wait` knows nothing of the writes of an earlier
   * connection.
   */
  connection?(): unknown
  /**
   * The `maxmemory-policy` of the server that has a key, and `noeviction` if it has no `maxmemory`. Resolves
   * with `undefined` if the server does not allow `INFO`.
   */
  evictionPolicy?(key: string): Promise<string | undefined>
  /**
   * The `appendfsync` of the server that has a key, and `off` if it keeps no append-only file. It is
   * `no-appendfsync-on-rewrite` if that setting suspends `always`. Resolves with `undefined` if
   * the server does not tell, as when it forbids `CONFIG`.
   */
  syncPolicy?(key: string): Promise<string | undefined>
  /** Ends a subscription with its connection. The client that was given stays open. */
  unsubscribe(channel: string): Promise<void>
}

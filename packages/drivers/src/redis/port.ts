import type { Milliseconds } from '@lockstep/process'

/** The minimal Redis interface. Implement it for a client library that has no adapter. */
export interface RedisCommands {
  /**
   * Runs a Lua script (`EVAL`) as one atomic step. Resolves with a list of strings. If it rejects, the script
   * may or may not have taken effect. Calls that overlap may run in any order.
   */
  eval(
    script: string,
    keys: readonly string[],
    values: readonly string[],
  ): Promise<readonly string[]>
}

/** The port to a Redis server or cluster. `redisDriver` creates one from a client. */
export interface RedisDriver extends RedisCommands {
  /**
   * Calls `listener` with each message of a channel (`SUBSCRIBE`). Resolves once the server has subscribed.
   * After a lost connection it resubscribes. A second call for the same channel replaces the first one.
   */
  subscribe(channel: string, listener: (message: string) => void): Promise<void>
  /**
   * Waits until `replicas` replicas have all earlier writes of this connection, at most for `forMs` (`WAIT`).
   * Resolves with how many have them. A cluster and a pool have no such command.
   */
  wait?(replicas: number, forMs: Milliseconds): Promise<number>
  /** A value that changes on every reconnect. `wait` does not cover the writes of an earlier connection. */
  connection?(): unknown
  /**
   * The `maxmemory-policy` of the server that has a key, and `noeviction` if it has no `maxmemory`. Resolves
   * with `undefined` if the server does not allow `INFO`.
   */
  evictionPolicy?(key: string): Promise<string | undefined>
  /**
   * The `appendfsync` of the server that has a key, and `off` if it keeps no append-only file. It is
   * `no-appendfsync-on-rewrite` if that setting suspends `always`. Resolves with `undefined` if the server
   * does not report it, as when it forbids `CONFIG`.
   */
  syncPolicy?(key: string): Promise<string | undefined>
  /** Ends a subscription and closes its connection. The application's client stays open. */
  unsubscribe(channel: string): Promise<void>
}

import type { Signal } from '@lockstep/process'
import type { RedisCommands, RedisDriver } from './port.ts'

/** Runs a script, and resolves with the client library's raw reply. */
export type RunScript = (...call: Parameters<RedisCommands['eval']>) => Promise<unknown>

/** The operations that differ between client libraries. `redisDriver` builds on them. */
export interface RedisAdapter {
  readonly evalScript: RunScript
  readonly evalSha: RunScript
  /** Subscribes on a dedicated connection, which the signal closes. Absent if the client cannot subscribe. */
  readonly listen:
    | ((channel: string, listener: (message: string) => void, ended: Signal) => Promise<void>)
    | undefined
  readonly wait: RedisDriver['wait']
  /** Runs `CONFIG GET`, and resolves with the client library's raw reply. */
  readonly configGet: (name: string) => Promise<unknown>
  readonly connection: () => unknown
}

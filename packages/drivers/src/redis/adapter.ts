import type { Signal } from '@lockstep/process'
import type { RedisCommands, RedisDriver } from './port.ts'

/** Runs a script, and resolves with the reply as the client library made it. */
export type RunScript = (...call: Parameters<RedisCommands['eval']>) => Promise<unknown>

/** What differs between the client libraries. `redisDriver` builds the rest on it. */
export interface RedisAdapter {
  readonly byText: RunScript
  readonly byDigest: RunScript
  /** Subscribes on a connection of its own, which ends with the signal. Left out if the client cannot. */
  readonly listen:
    | ((channel: string, heard: (message: string) => void, ended: Signal) => Promise<void>)
    | undefined
  readonly wait: RedisDriver['wait']
  /** Runs `CONFIG GET`, and resolves with the reply as the client library made it. */
  readonly configGet: (name: string) => Promise<unknown>
  readonly connection: () => unknown
}

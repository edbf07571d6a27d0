import type { Leaps } from '@lockstep/process/replication'
import type { ZabConfig, ZabOptions } from './config.ts'
import type { NodeContext } from './node-context.ts'
import type { Replica } from './replica.ts'
import type { Rules } from './rules.ts'
import type { Storage } from './storage.ts'

/** The dependencies that a server's roles and components share. Each keeps those that it uses. */
export interface NodeParts {
  readonly context: NodeContext
  readonly config: ZabConfig & ZabOptions
  readonly rules: Rules
  readonly storage: Storage
  readonly replica: Replica
  readonly epochJumps: Leaps
}

import { type RaftConfig, raftDefaults, type StoreConfig, storeDefaults } from '../index.ts'

/** The names that a node's `config` may have. The type checker demands each one that may lack a default. */
export const knownSettings: Readonly<Record<keyof (RaftConfig & StoreConfig), unknown>> = {
  ...raftDefaults,
  ...storeDefaults,
  confirmsPerNode: undefined,
  earlyElection: undefined,
  logBytesMax: undefined,
  quotaBytes: undefined,
}

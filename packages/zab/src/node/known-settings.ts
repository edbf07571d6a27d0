import { type ZabConfig, zabDefaults } from '../core/config.ts'
import { type TreeConfig, treeDefaults } from '../tree/config.ts'

/** The names that a server's `config` may have. The type checker demands each one that may lack a default. */
export const knownSettings: Readonly<Record<keyof (ZabConfig & TreeConfig), unknown>> = {
  ...zabDefaults,
  ...treeDefaults,
  superDigest: undefined,
}

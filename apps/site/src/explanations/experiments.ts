import { experiments as framework } from '@lockstep/framework/lab'
import { experiments as patterns, type TracedExperiment } from '@lockstep/patterns/lab'

/** The traced experiments of all packages. */
export const experiments: readonly TracedExperiment[] = [...patterns, ...framework]

/** Where the code of an experiment is. */
export interface Origin {
  /** The folder of the sources. */
  readonly home: string
  /** The entry point that has the module of the experiment. */
  readonly entryPoint: string
  /** Whether the calls come from files that the experiment does not import. */
  readonly showsInternals: boolean
}

export function originOf({ group, module }: TracedExperiment): Origin {
  return group === 'framework'
    ? {
        home: 'packages/framework/src',
        entryPoint: `@lockstep/framework/${module.split('/')[0]}`,
        showsInternals: true,
      }
    : {
        home: 'packages/patterns/src',
        entryPoint: `@lockstep/patterns/${module}`,
        showsInternals: false,
      }
}

import { experiments as framework } from '@lockstep/framework/lab'
import { experiments as patterns, type TracedExperiment } from '@lockstep/patterns/lab'

/** The traced experiments of all packages. */
export const experiments: readonly TracedExperiment[] = [...patterns, ...framework]

/** Where the code of an experiment is. */
export interface Origin {
  /** The package's source folder. */
  readonly sourceFolder: string
  /** The entry point that has the module of the experiment. */
  readonly entryPoint: string
}

export function originOf({ group, module }: TracedExperiment): Origin {
  return group === 'framework'
    ? {
        sourceFolder: 'packages/framework/src',
        entryPoint: `@lockstep/framework/${module.split('/')[0]}`,
      }
    : {
        sourceFolder: 'packages/patterns/src',
        entryPoint: `@lockstep/patterns/${module}`,
      }
}

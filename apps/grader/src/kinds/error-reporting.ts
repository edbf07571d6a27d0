import type { Process } from '@lockstep/process'
import type { Lab } from '@lockstep/sim'
import type { Program } from '../answer/program.ts'

const stepMethods = ['start', 'receive', 'timeout', 'synced', 'flush'] as const

/** Wraps a lab so that its processes and clients report exceptions to `program`. The simulator drops stack traces. */
export function withErrorReporting(lab: Lab, program: Program): Lab {
  const rethrow = (error: unknown): never => {
    program.report(error)
    throw error
  }
  const instrumented = (process: Process): Process => {
    for (const name of stepMethods) {
      const step: unknown = Reflect.get(process, name)
      if (typeof step !== 'function') continue
      Reflect.set(process, name, (...args: readonly unknown[]): unknown => {
        program.stepped()
        try {
          return Reflect.apply(step, process, args)
        } catch (error) {
          return rethrow(error)
        }
      })
    }
    return process
  }
  return {
    ...lab,
    processes: (scenario) =>
      lab
        .processes(scenario)
        .map((one) =>
          one.is === 'client'
            ? one
            : { ...one, build: (context) => instrumented(one.build(context)) },
        ),
    client: (context) => lab.client(context).catch(rethrow),
  }
}

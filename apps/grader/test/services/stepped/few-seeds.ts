/** Lockstep's challenges with all stored scenarios, but only a few generated ones and seeds, which take the time. */
import { challenges } from '../../../src/catalogue.ts'
import type { Challenge } from '../../../src/challenge.ts'
import type { Generation } from '../../../src/generation/workload.ts'

function* firstOf(generation: Generation | undefined, count: number): Generation {
  for (let next = generation?.next(), at = 0; next?.done === false && at < count; at++)
    next = generation?.next(yield next.value)
}

export default challenges.map(
  (one): Challenge => ({
    ...one,
    runsOf: (program) => {
      const runs = one.runsOf(program)
      return { ...runs, generate: () => firstOf(runs.generate?.(), 30), seeds: 3 }
    },
  }),
)

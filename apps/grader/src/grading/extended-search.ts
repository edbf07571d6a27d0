/**
 * The extended search. Its strategies take turns by counted steps, and the clock only decides after which turn it
 * ends, so a seed and a number of steps repeat it on every machine.
 */
import { systemClock } from '@lockstep/process'
import type { Call } from '../answer/program.ts'
import type { Runs, Trial } from '../challenge.ts'
import { Choices } from '../generation/choices.ts'
import type { Budget } from './report.ts'
import type { Executor } from './executor.ts'

/** A wrong call, or a failing trial. */
export type Finding = { readonly call: Call } | { readonly trial: Trial }

/** One way to look for a failure. */
export interface Strategy {
  /** Its part of the steps, relative to the other strategies. */
  readonly weight: number
  /** Searches for some milliseconds. A strategy that takes no step is not asked again. */
  turn(executor: Executor, choices: Choices): Promise<Finding | undefined>
}

/** Each kind of challenge adds its strategies to the runs of its exam. */
export interface ExtendedRuns extends Runs {
  readonly strategies?: () => readonly Strategy[]
}

const progressParts = 1_000

export async function searchExtended(
  executor: Executor,
  strategies: readonly Strategy[],
  seed: number,
  { timeMs = Number.POSITIVE_INFINITY, stepsMax = Number.POSITIVE_INFINITY }: Budget,
): Promise<Finding | undefined> {
  const { coverage, program, onProgress } = executor
  const choices = new Choices(seed)
  const startedAt = systemClock.elapsed()
  const queue = strategies.map((strategy) => ({ strategy, used: 0 }))
  let reported = -1
  for (let [next] = queue; next !== undefined; [next] = queue) {
    const { steps, overhead } = coverage
    const share = Math.max(steps / stepsMax, (systemClock.elapsed() - startedAt) / timeMs)
    if (!(share < 1)) break
    const done = Math.floor(share * progressParts)
    if (done > reported) onProgress({ stage: 'extended', done, of: progressParts })
    reported = done
    const finding = await next.strategy.turn(executor, new Choices(choices.seed()))
    if (finding !== undefined) return finding
    program.reset()
    if (coverage.steps === steps) queue.shift()
    next.used += (coverage.steps - steps + coverage.overhead - overhead) / next.strategy.weight
    queue.sort((a, b) => a.used - b.used)
  }
  return undefined
}

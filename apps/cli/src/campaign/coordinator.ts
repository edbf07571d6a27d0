import { mergeSwarms } from '@lockstep/sim'
import { rangesInOrder } from '../swarm-pool.ts'
import { type TaskExecutor, withFailure } from '../swarm-task.ts'
import type { Campaign } from './records.ts'

/** The maximum number of ranges in flight, which also limits the threads that one campaign can keep busy. */
const rangesAhead = 1024

/**
 * Hands out the ranges of a campaign, merges their reports, and has each new failure shrunk.
 *
 * Reports are merged in seed order. So `report.runs` alone says which seeds are done, and another coordinator
 * can resume from any value of `campaign`. No seed is left out, and none counts twice.
 */
export class Coordinator {
  readonly #executor: TaskExecutor
  /** One for each failure, in their order. */
  readonly #shrinkTasks: Promise<void>[] = []
  #campaign: Campaign

  constructor(campaign: Campaign, executor: TaskExecutor) {
    this.#campaign = campaign
    this.#executor = executor
  }

  get campaign(): Campaign {
    return this.#campaign
  }

  /** Resolves when nothing is left to do. Rejects with the error of a task. */
  async run(): Promise<void> {
    const { plan, report: done } = this.#campaign
    const remaining = { firstSeed: plan.firstSeed + done.runs, runs: plan.runs - done.runs }
    this.#shrinkNew()
    const ranges = rangesInOrder(this.#executor, {
      ...plan,
      ...remaining,
      goesOn: true,
      rangesAhead,
    })
    for await (const { report, failures } of ranges) {
      const before = this.#campaign
      this.#campaign = {
        ...before,
        report: { ...mergeSwarms(before.report, report), violation: undefined },
        failures: failures.reduce((all, one) => withFailure(all, one), before.failures),
      }
      this.#shrinkNew()
    }
    await Promise.all(this.#shrinkTasks)
  }

  #shrinkNew(): void {
    while (this.#shrinkTasks.length < this.#campaign.failures.length) {
      const task = this.#shrink(this.#shrinkTasks.length)
      // The search continues, and `run` throws this error at its end.
      task.catch(() => {})
      this.#shrinkTasks.push(task)
    }
  }

  async #shrink(index: number): Promise<void> {
    const failure = this.#campaign.failures[index]
    if (failure === undefined || failure.isShrunk) return
    const { link, cause } = failure
    const shrunk = await this.#executor.shrink({ type: 'shrink', link, cause })
    if (shrunk === null) return
    const failures = this.#campaign.failures.map((one, at) =>
      at === index ? { ...one, ...shrunk, zh: shrunk.zh, isShrunk: true } : one,
    )
    this.#campaign = { ...this.#campaign, failures }
  }
}

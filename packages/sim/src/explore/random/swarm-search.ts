import type { Lab } from '../../lab/lab.ts'
import type { Scenario } from '../../scenario.ts'
import { shrink } from '../../shrink.ts'
import { emptySwarm, mergeSwarms, swarm } from '../../swarm.ts'
import { seededDraw } from '../../write-out.ts'
import { ExploreError } from '../explore-error.ts'
import type { Choice } from '../space.ts'
import type { Discovery, Sampler } from './sampler.ts'

/** Fewer than `lockstep swarm` takes, because a search has a time budget. */
const shrinkingRunsMax = 300
/** Building and judging a run costs about as much as this many steps. */
const stepsPerRun = 100

/** The lab's own swarm, in which time passes and all of the lab's checkers apply. */
export class SwarmSearch<Config, Op, Value> implements Sampler<Config, Op> {
  readonly #lab: Lab<Config, Op, Value>
  readonly #scenario: Scenario<Config, Op>
  readonly #firstSeed: number
  #report = emptySwarm

  constructor(lab: Lab<Config, Op, Value>, choice: Choice<Config>, seed: number) {
    const { flaws = [], bounds: { nodes = lab.scenario.nodes, ...others } = {} } = choice
    if (Object.keys(others).length > 0)
      throw new ExploreError('bad-search', "The search 'swarm' has no bound but nodes.")
    const config = { ...lab.scenario.config, ...choice.config } as Partial<Config>
    this.#lab = lab
    this.#scenario = { ...lab.scenario, nodes, config, ...(flaws.length > 0 && { flaws }) }
    this.#firstSeed = Math.floor(seededDraw(seed)('first seed') * 2 ** 31)
  }

  get steps(): number {
    return this.#report.steps + this.#report.runs * stepsPerRun
  }

  get work(): number {
    return this.steps
  }

  get marks(): readonly string[] {
    return Object.keys(this.#report.marks)
  }

  get summary(): Sampler<Config, Op>['summary'] {
    const { runs, faults, unknown } = this.#report
    const counts = Object.entries(faults?.kinds ?? {}).filter(([, { injected }]) => injected > 0)
    const happened = Object.fromEntries(counts.map(([kind, { injected }]) => [kind, injected]))
    const undecided = unknown?.runs ?? 0
    return { name: 'swarm', runs, steps: this.steps, starts: 0, undecided, reached: {}, happened }
  }

  async advance(): Promise<Discovery<Config, Op> | undefined> {
    const seed = this.#firstSeed + this.#report.runs
    const report = await swarm(this.#lab, this.#scenario, { firstSeed: seed, runs: 1 })
    this.#report = mergeSwarms(this.#report, report)
    const verdict = report.violation?.verdict
    if (verdict?.is !== 'violated') return undefined
    const scenario = { ...this.#scenario, seed }
    return {
      violation: { invariant: verdict.by, text: verdict.text },
      bounds: { nodes: scenario.nodes },
      config: scenario.config ?? {},
      confirm: async (onRun) => {
        const small = await shrink(this.#lab, scenario, { runsMax: shrinkingRunsMax, onRun })
        if (small !== undefined)
          return {
            verdict: small.verdict,
            counterexample: { scenario: small.scenario, rounds: [] },
          }
        const text = `The swarm's seed ${seed} fails only once, so the lab is not deterministic.`
        throw new ExploreError('replay-mismatch', text)
      },
    }
  }
}

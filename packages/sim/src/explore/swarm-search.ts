import type { Verdict } from '@lockstep/process'
import type { Bounds } from '../lab/exploring.ts'
import type { Lab } from '../lab/lab.ts'
import { noInvariants } from '../lab/no-invariants.ts'
import type { Scenario } from '../scenario.ts'
import { parseScenario } from '../scenario-parse.ts'
import { shrink } from '../shrink.ts'
import { emptySwarm, mergeSwarms, swarm } from '../swarm.ts'
import { isProfile, writeOut } from '../write-out.ts'
import type { Counterexample, SwarmSummary } from './exploration.ts'
import { ExploreError } from './explore-error.ts'
import type { ExploreOptions } from './explore-options.ts'

/** Fewer than `lockstep swarm` takes, because a search has a time budget. */
const shrinkingRunsMax = 300
/** Building and judging a run costs about as much as this many steps. */
const stepsPerRun = 100
const restarts = ['crash', 'crash-in-snapshot', 'stop']

/** The lab's swarm, one run at a time. Time passes in it, and all of the lab's checkers apply. */
export class SwarmSearch<Config, Op, Value> {
  readonly #lab: Lab<Config, Op, Value>
  readonly #scenario: Scenario<Config, Op>
  readonly #firstSeed: number
  readonly #hasCheckers: boolean
  #report = emptySwarm

  /** `searched` are the bounds of the exhaustive searches beside it. */
  constructor(
    lab: Lab<Config, Op, Value>,
    options: ExploreOptions<Config>,
    searched: readonly Bounds[],
  ) {
    const { flaws = [], seed = 1, bounds: { nodes = lab.scenario.nodes } = {} } = options
    const config = { ...lab.scenario.config, ...options.config } as Partial<Config>
    const faults = toleratedFaults(lab.scenario.faults, searched)
    this.#lab = lab
    this.#scenario = { ...lab.scenario, nodes, config, faults, ...(flaws.length > 0 && { flaws }) }
    this.#firstSeed = seed
    parseScenario(this.#scenario, [lab as unknown as Lab])
    this.#hasCheckers =
      lab.judges.length > 0 || lab.invariants(writeOut(lab, this.#scenario)) !== noInvariants
  }

  get steps(): number {
    return this.#report.steps + this.#report.runs * stepsPerRun
  }

  get violation(): (Verdict & { readonly is: 'violated' }) | undefined {
    const verdict = this.#report.violation?.verdict
    return verdict?.is === 'violated' ? verdict : undefined
  }

  get summary(): SwarmSummary {
    const { runs, operations, faults, unknown, runsWithoutSuccess = 0, violation } = this.#report
    const counts = Object.entries(faults?.kinds ?? {}).map(
      ([kind, { injected }]) => [kind, injected] as const,
    )
    return {
      firstSeed: this.#firstSeed,
      failingSeed: violation?.seed,
      runs,
      steps: this.steps,
      operations,
      unknown: this.#hasCheckers
        ? unknown
        : { runs, text: 'the lab has no judges and no invariants' },
      runsWithoutSuccess,
      happened: Object.fromEntries(counts),
    }
  }

  async advance(): Promise<void> {
    const firstSeed = (this.#firstSeed + this.#report.runs) >>> 0
    this.#report = mergeSwarms(
      this.#report,
      await swarm(this.#lab, this.#scenario, { firstSeed, runs: 1 }),
    )
  }

  /** Shrinks the run that has failed. */
  async shrunk(): Promise<{
    readonly counterexample: Counterexample<Config, Op>
    readonly verdict: Verdict
  }> {
    const seed = this.#report.violation?.seed ?? this.#firstSeed
    const small = await shrink(
      this.#lab,
      { ...this.#scenario, seed },
      { runsMax: shrinkingRunsMax },
    )
    if (small !== undefined)
      return { verdict: small.verdict, counterexample: { scenario: small.scenario, rounds: [] } }
    const text = `The swarm's seed ${seed} fails only once, so the lab is not deterministic.`
    throw new ExploreError('replay-mismatch', text)
  }
}

/** A lab whose searches never restart a node may keep its state in memory on purpose. */
function toleratedFaults(
  faults: Scenario['faults'],
  searched: readonly Bounds[],
): Scenario['faults'] {
  const mayRestart = searched.some(
    ({ crashes, partialWrites }) => crashes !== 0 || partialWrites !== 0,
  )
  if (mayRestart || !isProfile(faults)) return faults
  const kinds = Object.entries(faults.kinds).filter(
    ([kind, weight]) => weight > 0 && !restarts.includes(kind),
  )
  return kinds.length === 0 ? [] : { ...faults, kinds: Object.fromEntries(kinds) }
}

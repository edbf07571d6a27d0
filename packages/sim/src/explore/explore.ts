import { checkOptions } from '@lockstep/process/async'
import type { Lab } from '../lab/lab.ts'
import { confirmByReplay } from './counterexample.ts'
import { leftOutBy, verdictOf } from './coverage.ts'
import type { Exploration, RandomSummary } from './exploration.ts'
import { ExploreError } from './explore-error.ts'
import { type ExploreOptions, exploreRules } from './explore-options.ts'
import { introspection } from './platform.ts'
import { RandomSearch } from './random/random-search.ts'
import type { Discovery, Sampler } from './random/sampler.ts'
import { SwarmSearch } from './random/swarm-search.ts'
import { type Finder, Scheduler } from './scheduler.ts'
import { SearchSet } from './search-set.ts'
import { finiteOf, randomSearchNames, type Space, spacesOf } from './space.ts'

/**
 * Searches a lab's real process code for a violation. An exhaustive search tries all runs within its bounds,
 * breadth first; random runs go further, and start short searches from their rare states. It ends with the first
 * counterexample, when no state is left, or at a limit.
 *
 * @throws {ExploreError} when the lab or the bounds do not fit, or the simulator does not confirm a finding.
 * @throws {ScenarioError} for a flaw or a setting that the lab does not have.
 */
export async function explore<Config, Op, Value>(
  lab: Lab<Config, Op, Value>,
  options: ExploreOptions<Config> = {},
): Promise<Exploration<Config, Op>> {
  checkOptions(options as ExploreOptions, exploreRules)
  const { spaces, samplers } = searchesOf(lab, options)
  const inspector = spaces.length > 0 ? introspection() : undefined
  try {
    const set = new SearchSet(spaces, inspector)
    const scheduler = new Scheduler(set, samplers, options)
    const finder = await scheduler.run()
    const report = { ...scheduler.progress, ...coverageOf(lab, set, samplers, finder) }
    if (finder !== undefined) {
      const discovery = discoveryOf(lab, finder)
      options.onViolation?.(discovery.violation)
      return {
        end: 'counterexample',
        ...(await discovery.confirm(() => scheduler.poll())),
        ...report,
        ...('search' in finder && { depth: finder.search.depth }),
        limit: undefined,
        bounds: finiteOf(discovery.bounds),
        config: discovery.config,
      }
    }
    const { searches = [], random = [], marks } = report
    const missing = (lab.exploring?.marks ?? []).filter((one) => !marks.includes(one))
    const unreached = [...set.unreached, ...missing.map((one) => `'${one}'`)]
    const limit = spaces.length > 0 ? scheduler.limit : scheduler.randomLimit
    const end = limit === undefined ? 'exhausted' : 'complete'
    const verdict = verdictOf(searches, random, limit, unreached)
    return { end, verdict, counterexample: undefined, unreached, limit, ...report }
  } finally {
    inspector?.close()
  }
}

function searchesOf<Config, Op, Value>(
  lab: Lab<Config, Op, Value>,
  options: ExploreOptions<Config>,
): {
  readonly spaces: readonly Space<Config, Op>[]
  readonly samplers: readonly Sampler<Config, Op>[]
} {
  const { searches: named = [], withRandomRuns = false, seed = 1, bounds = {}, depthMax } = options
  const { searches: own = {}, includesSwarm = false } = lab.exploring ?? {}
  const sampled: readonly string[] = randomSearchNames.filter(
    (name) => named.includes(name) && !(name in own),
  )
  const searches = named.filter((name) => !sampled.includes(name))
  const spaces =
    sampled.length > 0 && searches.length === 0 ? [] : spacesOf(lab, { ...options, searches })
  const samplers: Sampler<Config, Op>[] = []
  if (withRandomRuns || sampled.includes('random'))
    samplers.push(new RandomSearch(lab, options, seed, depthMax))
  const isUnbounded = Object.keys(bounds).length === 0 && depthMax === undefined
  if ((withRandomRuns && includesSwarm && isUnbounded) || sampled.includes('swarm'))
    samplers.push(new SwarmSearch(lab, options, seed))
  if (samplers.length > 0 || (options.seed ?? options.stepsMax) === undefined)
    return { spaces, samplers }
  throw new ExploreError(
    'bad-search',
    "A seed and a count of steps apply only to the searches 'random' and 'swarm'. Name one of them.",
  )
}

function discoveryOf<Config, Op, Value>(
  lab: Lab<Config, Op, Value>,
  finder: Finder<Config, Op>,
): Discovery<Config, Op> {
  if ('discovery' in finder) return finder.discovery
  const {
    search,
    space: { scenario, bounds },
    finding,
  } = finder
  const { violation } = finding
  const confirm: Discovery<Config, Op>['confirm'] = async () =>
    confirmByReplay(lab, scenario, { violation, path: await search.pathTo(finding) })
  return { violation, bounds, config: scenario.config ?? {}, confirm }
}

function coverageOf<Config, Op, Value>(
  lab: Lab<Config, Op, Value>,
  { outcomes }: SearchSet<Config, Op>,
  samplers: readonly Sampler<Config, Op>[],
  finder: Finder<Config, Op> | undefined,
): Pick<
  Exploration<Config, Op>,
  'bounds' | 'config' | 'leavesOut' | 'hidden' | 'marks' | 'searches' | 'random'
> {
  const searches = outcomes.map(({ summary }) => summary)
  const random = samplers.map((one): RandomSummary => {
    const isFinder = finder !== undefined && 'sampler' in finder && finder.sampler === one
    return { ...one.summary, end: isFinder ? 'counterexample' : 'complete' }
  })
  // The marks vouch for the verdict, which the exhaustive searches decide if there are any.
  const marks = (outcomes.length > 0 ? outcomes : samplers).flatMap((one) => [...one.marks])
  return {
    bounds: searches[0]?.bounds ?? {},
    config: searches[0]?.config ?? {},
    leavesOut: leftOutBy(searches, random, lab.exploring?.leavesOut ?? []),
    hidden: [...new Set(outcomes.flatMap(({ hidden }) => hidden))],
    marks: [...new Set(marks)].sort(),
    searches,
    ...(random.length > 0 && { random }),
  }
}

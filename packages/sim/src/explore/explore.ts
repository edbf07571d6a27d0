import { checkOptions } from '@lockstep/process/async'
import type { Lab } from '../lab/lab.ts'
import { confirmByReplay } from './counterexample.ts'
import { leftOutBy, verdictOf } from './coverage.ts'
import type { Exploration } from './exploration.ts'
import { ExploreError } from './explore-error.ts'
import { type ExploreOptions, exploreRules } from './explore-options.ts'
import { introspection } from './platform.ts'
import { Scheduler } from './scheduler.ts'
import { SearchSet } from './search-set.ts'
import { spacesOf } from './space.ts'
import { SwarmSearch } from './swarm-search.ts'

/**
 * Runs a lab's searches on the real process code. Each tries all runs within its bounds, breadth first, and the
 * lab's swarm can take turns with them. It ends with the first counterexample, when no state is left, or at a limit.
 *
 * @throws {ExploreError} when the lab or the bounds do not fit, or the simulator does not confirm a finding.
 * @throws {ScenarioError} for a flaw or a setting that the lab does not have.
 */
export async function explore<Config, Op, Value>(
  lab: Lab<Config, Op, Value>,
  options: ExploreOptions<Config> = {},
): Promise<Exploration<Config, Op>> {
  checkOptions(options as ExploreOptions, exploreRules)
  const { withSwarm = false, seed, stepsMax } = options
  if (!withSwarm && (seed ?? stepsMax) !== undefined)
    throw new ExploreError(
      'bad-search',
      'seed and stepsMax apply to the swarm, so pass withSwarm too.',
    )
  const spaces = spacesOf(lab, options)
  const searched = spaces.map(({ bounds }) => bounds)
  const swarm = withSwarm ? new SwarmSearch(lab, options, searched) : undefined
  const inspector = introspection()
  try {
    return await runSearches(lab, new SearchSet(spaces, inspector), swarm, options)
  } finally {
    inspector?.close()
  }
}

async function runSearches<Config, Op, Value>(
  lab: Lab<Config, Op, Value>,
  set: SearchSet<Config, Op>,
  swarm: SwarmSearch<Config, Op, Value> | undefined,
  options: ExploreOptions<Config>,
): Promise<Exploration<Config, Op>> {
  const scheduler = new Scheduler(set, swarm, options)
  const finder = await scheduler.run()
  const { limit, progress } = scheduler
  const { outcomes } = set
  const searches = outcomes.map(({ summary }) => summary)
  const shown = searches.find(({ end }) => end === 'counterexample') ?? searches[0]
  const marks = [...new Set(outcomes.flatMap((one) => one.marks))].sort()
  const report = {
    ...progress,
    limit,
    bounds: shown?.bounds ?? {},
    config: shown?.config ?? {},
    leavesOut: [...leftOutBy(searches), ...(lab.exploring?.leavesOut ?? [])],
    hidden: [...new Set(outcomes.flatMap(({ hidden }) => hidden))],
    marks,
    searches,
    ...(swarm && { swarm: swarm.summary }),
  }
  const finding = finder?.search.finding
  if (finder !== undefined && finding !== undefined) {
    const { search, space } = finder
    const path = await search.pathTo(finding)
    const found = await confirmByReplay(lab, space.scenario, path, finding.violation)
    return { end: 'counterexample', ...found, ...report, depth: search.depth }
  }
  if (swarm?.violation !== undefined) {
    options.onShrink?.(swarm.violation)
    return { end: 'counterexample', ...(await swarm.shrunk()), ...report }
  }
  const missing = (lab.exploring?.marks ?? []).filter((one) => !marks.includes(one))
  const unreached = [...set.unreached, ...missing.map((one) => `'${one}'`)]
  const end = limit === undefined ? 'exhausted' : 'complete'
  const verdict = verdictOf(searches, report.swarm, limit, unreached)
  return { end, verdict, counterexample: undefined, unreached, ...report }
}

import { type Milliseconds, systemClock, type Verdict } from '@lockstep/process'
import { checkOptions, option, type OptionRules } from '@lockstep/process/async'
import type { Exploring, SearchSpace } from '../lab/exploring.ts'
import type { Lab } from '../lab/lab.ts'
import { platformTurn } from '../turn.ts'
import { confirmByReplay } from './counterexample.ts'
import type { Exploration, ExploreProgress } from './exploration.ts'
import { Fingerprints } from './fingerprints.ts'
import { introspection, isHeapFull, residentBytes } from './platform.ts'
import { Search } from './search.ts'
import { type Space, spaceOf } from './space.ts'

/** The search space and limits of `explore`. Bounds and settings replace those of the lab. */
export interface ExploreOptions<Config = object> extends SearchSpace<Config> {
  /** Names of rules that are broken on purpose. */
  readonly flaws?: readonly string[]
  /** The maximum number of rounds in a run. No limit by default. */
  readonly depthMax?: number
  /** The limit on the total number of rounds tried. Unlike a timeout, it is deterministic. */
  readonly roundsMax?: number
  /** 60,000 by default. */
  readonly timeoutMs?: Milliseconds
  /** The limit on the whole process's resident memory. 2 GiB by default. */
  readonly memoryBytesMax?: number
  /** Called about ten times a second. */
  readonly onProgress?: (progress: ExploreProgress) => void
}

const rules: OptionRules<ExploreOptions> = {
  bounds: option.any,
  config: option.any,
  flaws: option.any,
  depthMax: option.number({ min: 1 }),
  roundsMax: option.number({ min: 1 }),
  timeoutMs: option.duration({ min: 1, max: Number.POSITIVE_INFINITY }),
  memoryBytesMax: option.number({ min: 1 }),
  onProgress: option.callback,
}

const leavesOut = [
  'messages that are doubled, overtake others, or arrive in a later round',
  'single lost messages and one-way cuts: a node hears all of a round or nothing, until a cut',
  'the passing of time: any timer that is set may fire',
  'crashes within a step, and other random draws',
  'state outside of the processes, such as the variables of a module',
  "liveness, and the lab's invariants and checkers of histories: a search has its own judge",
]

const progressEveryMs: Milliseconds = 100
const roundsPerClockRead = 16
/** An upper bound on the states added between two memory checks. */
const statesAhead = 200_000

/**
 * Searches all runs of a lab within bounds, breadth first, on the real process code. It ends with a shortest
 * counterexample, when no state is left, or at a limit.
 *
 * @throws {ExploreError} when the lab or the bounds do not fit, or the simulator does not confirm a finding.
 * @throws {ScenarioError} for a flaw or a setting that the lab does not have.
 */
export async function explore<Config, Op, Value>(
  lab: Lab<Config, Op, Value>,
  options: ExploreOptions<Config> = {},
): Promise<Exploration<Config, Op>> {
  checkOptions(options as ExploreOptions, rules)
  const space = spaceOf(lab, options.flaws ?? [], options)
  const inspector = introspection()
  const search = new Search({
    exploring: space.exploring as Exploring,
    servers: space.servers,
    bounds: space.bounds,
    seed: space.scenario.seed,
    turn: platformTurn(),
    fingerprints: (data) => inspector && new Fingerprints(inspector, data),
  })
  try {
    return await resultOf(lab, space, search, await runSearch(search, options))
  } finally {
    inspector?.close()
  }
}

async function resultOf<Config, Op, Value>(
  lab: Lab<Config, Op, Value>,
  { exploring, bounds, scenario }: Space<Config, Op>,
  search: Search,
  limit: Exploration['limit'],
): Promise<Exploration<Config, Op>> {
  const { finding, reached } = search
  const { fingerprints, hidden, marks } = search.context
  const finite = Object.entries(bounds).filter(([, bound]) => bound !== Infinity)
  const report = {
    ...progressOf(search),
    limit,
    bounds: Object.fromEntries(finite),
    config: scenario.config ?? {},
    leavesOut: [...leavesOut, ...(exploring.leavesOut ?? [])],
    hidden: fingerprints === undefined ? ['private fields, on this platform'] : [...hidden],
    marks: [...marks].sort(),
  }
  if (finding !== undefined) {
    const found = await confirmByReplay(
      lab,
      scenario,
      await search.pathTo(finding),
      finding.violation,
    )
    return { end: 'counterexample', ...found, ...report }
  }
  const unreached = [
    ...finite
      .filter(([name, bound]) => name !== 'nodes' && (reached[name] ?? 0) < bound)
      .map(([name, bound]) => `${name}=${bound} (only ${reached[name] ?? 0})`),
    ...(exploring.marks ?? []).filter((mark) => !marks.has(mark)).map((mark) => `'${mark}'`),
  ]
  const end = limit === undefined ? 'exhausted' : 'complete'
  return {
    end,
    verdict: verdictOf(report, unreached),
    counterexample: undefined,
    unreached,
    ...report,
  }
}

/** Runs a search, and returns the limit that ended it, if any. */
async function runSearch(
  search: Search,
  options: Omit<ExploreOptions, 'config'>,
): Promise<Exploration['limit']> {
  const { depthMax = Infinity, roundsMax = Infinity, onProgress } = options
  const { timeoutMs = 60_000, memoryBytesMax = 2 ** 31 } = options
  const { asyncSteps } = search.context
  const turn = platformTurn()
  const startedAt = systemClock.elapsed()
  let nextCheckAt = startedAt
  let rounds = 0
  let hasChecked = false
  let limit: Exploration['limit']
  const mustEnd = (): boolean => {
    if (++rounds > roundsMax) {
      limit = 'rounds'
      return true
    }
    const now = rounds % roundsPerClockRead === 0 ? systemClock.elapsed() : -Infinity
    if (now < nextCheckAt) return false
    nextCheckAt = Math.min(now + progressEveryMs, startedAt + timeoutMs)
    hasChecked = true
    const bytes = residentBytes() + search.states.growthBytes(statesAhead)
    if (now - startedAt >= timeoutMs) limit = 'time'
    else if (bytes > memoryBytesMax || isHeapFull()) limit = 'memory'
    else onProgress?.(progressOf(search))
    return limit !== undefined
  }
  const advance = (): void => search.advance(mustEnd)
  while (search.finding === undefined && !search.isExhausted) {
    if (search.depth >= depthMax) return 'depth'
    if (!asyncSteps.attempt(advance)) await asyncSteps.complete(advance)
    if (limit !== undefined) return limit
    // Yield to the event loop.
    if (hasChecked) await turn()
    hasChecked = false
  }
  return undefined
}

function progressOf({ depth, states, context }: Search): ExploreProgress {
  return { depth, states: states.size, steps: context.counts.steps }
}

function verdictOf(
  { limit, depth, states }: Pick<Exploration, 'limit' | 'depth' | 'states'>,
  unreached: readonly string[],
): Verdict {
  const text =
    limit === undefined
      ? `Exhausted: no violation in all ${states} states within the bounds`
      : `Complete up to depth ${depth}: no violation found in ${states} states. The limit of ${limit} ended the search, so longer runs are not decided`
  if (limit === undefined && unreached.length === 0) return { is: 'holds', text }
  const caveat = unreached.length === 0 ? '' : `. It never reached ${unreached.join(', ')}`
  return { is: 'unknown', by: 'explore', text: text + caveat }
}

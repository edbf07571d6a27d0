import type { Bounds, Exploring } from '../lab/exploring.ts'
import { platformTurn } from '../turn.ts'
import { AsyncSteps } from './async-steps.ts'
import { Fingerprints } from './fingerprints.ts'
import { Inputs } from './inputs.ts'
import { NodeStates, type SearchContext } from './node-states.ts'
import { PlainData } from './plain-data.ts'
import type { Introspection } from './platform.ts'
import type { Space } from './space.ts'
import { StepChecker } from './step-checker.ts'

/** The steps of one cluster's servers that have been computed so far. */
export interface StepCache {
  readonly context: SearchContext
  readonly servers: readonly NodeStates[]
}

/**
 * Pairs each space with a cache. Computing a step costs far more than reusing it, so the spaces with equal nodes
 * and settings share one.
 */
export function withStepCaches<Config, Op>(
  spaces: readonly Space<Config, Op>[],
  inspector: Introspection | undefined,
): readonly (readonly [Space<Config, Op>, StepCache])[] {
  const data = new PlainData()
  const fingerprints = inspector && new Fingerprints(inspector, data)
  const keyOf = ({ scenario }: Space<Config, Op>): string => JSON.stringify(scenario)
  const caches = new Map<string, StepCache>()
  return spaces.map((space) => {
    const key = keyOf(space)
    const sharing = spaces.filter((other) => keyOf(other) === key).map(({ bounds }) => bounds)
    const cache = caches.get(key) ?? stepCacheOf(space, widestOf(sharing), data, fingerprints)
    caches.set(key, cache)
    return [space, cache]
  })
}

function widestOf(all: readonly Bounds[]): Bounds {
  const names = Object.keys(all[0] ?? {})
  return Object.fromEntries(
    names.map((name) => [name, Math.max(...all.map((bounds) => bounds[name] ?? 0))]),
  )
}

/** An empty cache, which computes no step beyond the levels of `bounds`. */
export function stepCacheOf<Config, Op>(
  { servers, scenario, ...space }: Space<Config, Op>,
  bounds: Bounds,
  data: PlainData,
  fingerprints: SearchContext['fingerprints'],
): StepCache {
  const exploring = space.exploring as Exploring
  const ids = servers.map(({ id }) => id)
  const context: SearchContext = {
    exploring,
    seed: scenario.seed,
    data,
    servers: ids,
    nodes: servers.flatMap(({ id, is }) => (is === 'node' ? [id] : [])),
    inputs: new Inputs(ids, data),
    checker: new StepChecker(exploring, bounds, data),
    asyncSteps: new AsyncSteps(platformTurn()),
    fingerprints,
    marks: new Set(),
    hidden: new Set(),
    counts: { steps: 0 },
  }
  return { context, servers: servers.map((server) => new NodeStates(server, context)) }
}

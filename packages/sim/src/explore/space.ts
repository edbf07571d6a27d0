import type { Bounds, Exploring, NamedSearch, SearchSpace, SetupEvent } from '../lab/exploring.ts'
import type { Lab } from '../lab/lab.ts'
import type { Server } from '../lab/participant.ts'
import { checkRunnable } from '../runnable.ts'
import type { Scenario } from '../scenario.ts'
import { parseScenario } from '../scenario-parse.ts'
import { writeOut } from '../write-out.ts'
import { ExploreError } from './explore-error.ts'

/** A resolved search space. */
export interface Space<Config, Op> {
  readonly name: string
  readonly exploring: Exploring<Config>
  readonly bounds: Bounds
  readonly setup: readonly SetupEvent[] | undefined
  readonly isFifo: boolean
  /** Whether the search must reach its bounds. One that only varies another search need not. */
  readonly mustReach: boolean
  /** A counterexample is this scenario with a schedule. */
  readonly scenario: Scenario<Config, Op>
  readonly servers: readonly Server[]
}

/** What a caller chooses. */
export interface Choice<Config> extends SearchSpace<Config> {
  /** Names of rules that are broken on purpose. */
  readonly flaws?: readonly string[]
  /** Names of default searches. `bounds` and `config` then apply to each of them. */
  readonly searches?: readonly string[]
}

const defaultBounds: Bounds = {
  crashes: 1,
  lostDisks: 0,
  partialWrites: 0,
  stalls: 0,
  hangUps: 0,
  partitions: Infinity,
  cuts: 0,
  overlaps: 0,
  delays: 0,
  duplicates: 0,
}
/** A bound's usage is stored in one byte, and a set of servers in a bit mask. */
const boundMax = 255
const serversMax = 30

/** The searches to run: the lab's own, or else its bounds with those of the flaws and the caller. */
export function spacesOf<Config, Op, Value>(
  lab: Lab<Config, Op, Value>,
  choice: Choice<Config>,
): readonly Space<Config, Op>[] {
  const { exploring } = lab
  if (exploring === undefined) {
    throw new ExploreError(
      'bad-search',
      `The lab '${lab.name}' has no 'exploring', so it cannot be searched.`,
    )
  }
  const { flaws = [], searches: chosen = [] } = choice
  const resolve = (name: string, ...layers: readonly NamedSearch<Config>[]): Space<Config, Op> =>
    spaceOf(lab, exploring, flaws, name, layers)
  const named = (name: string): Space<Config, Op> =>
    resolve(name, checkedSearch(name, exploring.searches?.[name]), choice)
  const layers = [...flaws.map((flaw) => exploring.flaws?.[flaw] ?? {}), choice]
  const names = Object.keys(exploring.searches ?? {})
  if (names.length > 0 && chosen.length > 0) return pick(names, chosen).map(named)
  // This also refuses a flaw that needs settings which cannot be searched.
  const plain = resolve('plain', ...layers)
  if (names.length > 0) {
    const hasOwnSpace = Object.keys({ ...choice.bounds, ...choice.config }).length > 0
    return hasOwnSpace ? [plain] : names.map(named)
  }
  const variations = [
    'overlaps',
    'delays',
    'stalls',
    ...((lab.scenario.net?.duplicate ?? lab.net.duplicate) > 0 ? ['duplicates'] : []),
    ...(plain.bounds['crashes'] === 0 ? [] : ['partialWrites']),
  ].filter((name) => [exploring, ...layers].every(({ bounds }) => bounds?.[name] === undefined))
  const all = [plain.name, ...variations]
  return (chosen.length > 0 ? pick(all, chosen) : all).map((name) =>
    name === plain.name ? plain : variationOf(plain, name),
  )
}

function pick(names: readonly string[], chosen: readonly string[]): readonly string[] {
  const unknown = chosen.find((name) => !names.includes(name))
  if (unknown === undefined) return [...new Set(chosen)]
  const text = `This lab has no search '${unknown}'. It has: ${names.join(', ')}.`
  throw new ExploreError('bad-search', text)
}

/** The same search with one deviation of the named kind. */
function variationOf<Config, Op>(plain: Space<Config, Op>, name: string): Space<Config, Op> {
  const bounds = { ...plain.bounds, [name]: 1 }
  // A crash between writes is one of the crashes that the lab allows.
  if (name === 'partialWrites') bounds['crashes'] = (bounds['crashes'] ?? 1) - 1
  return { ...plain, name, bounds, mustReach: false }
}

function checkedSearch<Config>(
  name: string,
  search: NamedSearch<Config> = {},
): NamedSearch<Config> {
  const isKnown = Object.keys(search).every((key) => ['bounds', 'config', 'setup'].includes(key))
  if (isKnown && Array.isArray(search.setup ?? [])) return search
  const text = `The search '${name}' may only have bounds, config, and a list as its setup.`
  throw new ExploreError('bad-search', text)
}

/** Merges the lab's bounds and settings with those of the layers. Later ones take precedence. */
function spaceOf<Config, Op, Value>(
  lab: Lab<Config, Op, Value>,
  exploring: Exploring<Config>,
  flaws: readonly string[],
  name: string,
  layers: readonly NamedSearch<Config>[],
): Space<Config, Op> {
  const known = { nodes: lab.scenario.nodes, ...defaultBounds, ...exploring.bounds }
  const bounds = layers.reduce<Bounds>((all, layer) => ({ ...all, ...layer.bounds }), known)
  checkBounds(bounds, Object.keys(known))
  const scenario: Scenario<Config, Op> = {
    v: 1,
    lab: lab.name,
    seed: 1,
    nodes: bounds['nodes'] ?? known.nodes,
    ...(flaws.length > 0 && { flaws }),
    config: layers.reduce<Partial<Config>>((all, layer) => ({ ...all, ...layer.config }), {
      ...exploring.config,
    }),
    net: { loss: 0, duplicate: 0, hangUps: false },
    clocks: { skewMs: 0, drift: 0 },
    work: { script: [], timeoutMs: lab.scenario.work.timeoutMs },
    faults: [],
    healMs: 10,
    quietMs: 100,
  }
  parseScenario(scenario, [lab as unknown as Lab])
  const resolved = writeOut(lab, scenario)
  checkRunnable(lab, resolved)
  const refusal = exploring.refuses?.(resolved.config)
  if (refusal !== undefined) throw new ExploreError('bad-search', refusal)
  const servers = lab
    .processes({ ...resolved, isSearched: true })
    .filter((one) => one.is !== 'client')
  if (servers.length > serversMax) {
    throw new ExploreError('bad-search', `A search has at most ${serversMax} servers.`)
  }
  const { setup } = layers[0] ?? {}
  const stranger = setup
    ?.flatMap(({ node, without = [] }) => [node, ...without])
    .find((id) => !servers.some((server) => server.id === id))
  if (stranger !== undefined) {
    throw new ExploreError(
      'bad-search',
      `The setup of '${name}' names ${stranger}, which is not a server.`,
    )
  }
  const isFifo = lab.scenario.net?.fifo ?? lab.net.fifo
  return { name, exploring, bounds, setup, isFifo, mustReach: true, scenario, servers }
}

function checkBounds(bounds: Bounds, known: readonly string[]): void {
  for (const [name, bound] of Object.entries(bounds)) {
    if (!known.includes(name)) {
      throw new ExploreError(
        'bad-search',
        `This lab has no bound '${name}'. It has: ${known.join(', ')}.`,
      )
    }
    if (bound !== Infinity && !(Number.isInteger(bound) && bound >= 0 && bound <= boundMax)) {
      throw new ExploreError(
        'bad-search',
        `The bound '${name}' must be an integer from 0 to ${boundMax}.`,
      )
    }
  }
}

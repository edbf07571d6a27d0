import type { Bounds, Exploring, SearchSpace } from '../lab/exploring.ts'
import type { Lab } from '../lab/lab.ts'
import type { Server } from '../lab/participant.ts'
import { checkRunnable } from '../runnable.ts'
import type { Scenario } from '../scenario.ts'
import { parseScenario } from '../scenario-parse.ts'
import { writeOut } from '../write-out.ts'
import { ExploreError } from './explore-error.ts'

/** A resolved search space. */
export interface Space<Config, Op> {
  readonly exploring: Exploring<Config>
  readonly bounds: Bounds
  /** A counterexample is this scenario with a schedule. */
  readonly scenario: Scenario<Config, Op>
  readonly servers: readonly Server[]
}

const defaultBounds: Bounds = { crashes: 1, lostDisks: 0, cuts: 0, stalls: 0, hangUps: 0 }
/** A bound's usage is stored in one byte, and a set of servers in a bit mask. */
const boundMax = 255
const serversMax = 30

/** Merges the settings of the lab, its flaws and the caller. Later ones take precedence. */
export function spaceOf<Config, Op, Value>(
  lab: Lab<Config, Op, Value>,
  flaws: readonly string[],
  chosen: SearchSpace<Config>,
): Space<Config, Op> {
  const { exploring } = lab
  if (exploring === undefined) {
    throw new ExploreError(
      'bad-search',
      `The lab '${lab.name}' has no 'exploring', so it cannot be searched.`,
    )
  }
  const layers = [exploring, ...flaws.map((flaw) => exploring.flaws?.[flaw]), chosen]
  const known = { nodes: lab.scenario.nodes, ...defaultBounds, ...exploring.bounds }
  const bounds = layers.reduce<Bounds>((all, layer) => ({ ...all, ...layer?.bounds }), known)
  checkBounds(bounds, Object.keys(known))
  const scenario: Scenario<Config, Op> = {
    v: 1,
    lab: lab.name,
    seed: 1,
    nodes: bounds['nodes'] ?? known.nodes,
    ...(flaws.length > 0 && { flaws }),
    config: layers.reduce<Partial<Config>>((all, layer) => ({ ...all, ...layer?.config }), {}),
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
  const servers = lab.processes(resolved).filter((one) => one.is !== 'client')
  if (servers.length > serversMax) {
    throw new ExploreError('bad-search', `A search has at most ${serversMax} servers.`)
  }
  return { exploring, bounds, scenario, servers }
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

/** Strategies that call `explore`: random walks over rounds, and short exhaustive searches from their rare states. */
import {
  type Bounds,
  ExploreError,
  execute,
  explore,
  type Scenario,
  type Lab,
  type NodeOperation,
  nodeIds,
} from '@lockstep/sim'
import type { Program } from '../answer/program.ts'
import type { Challenge, Trial } from '../challenge.ts'
import type { Workload } from '../generation/workload.ts'
import { examine, limits } from '../grading/examine.ts'
import type { ProtocolSearch } from './protocol-search.ts'
import type { Executor } from '../grading/executor.ts'
import type { Finding, Strategy } from '../grading/extended-search.ts'
import { Values } from '../generation/values.ts'

/** Each turn begins a new search, which bounds its memory, and the time by which it can overrun a budget. */
const stepsPerTurn = 6_000
/** A search also counts requests and timers. */
const faultKinds = [
  'crashes',
  'lostDisks',
  'partialWrites',
  'stalls',
  'hangUps',
  'partitions',
  'cuts',
  'overlaps',
  'delays',
  'duplicates',
]

/** What the walks need to know about a protocol. */
export interface WalkedProtocol {
  readonly workload: Workload
  /** Whether timers may fire at any time. Otherwise none does, as on an infinitely fast network. */
  readonly isAsynchronous: boolean
  isRetried(op: NodeOperation, nodes: readonly string[]): boolean
  labOf(search: ProtocolSearch<NodeOperation>, program: Program): Lab
}

/**
 * Walks in the lab of a rule, unless it cannot search the settings of the exam's scenario. They go beyond the task,
 * to joint configurations for example, so a violation counts only if the exam rejects a call in its run.
 */
export function ruleWalks(scenario: Scenario): Strategy {
  return {
    weight: 1,
    turn: async (executor, choices) => {
      const { lab, challenge, program } = executor
      const { config } = execute(lab, scenario).scenario
      if (lab.exploring?.refuses?.(config) !== undefined) return undefined
      const found = await walk(executor, challenge, choices.seed())
      if (found === undefined) return undefined
      const { calls } = await examine(program, lab, found.trial.scenario, limits.stepsMax)
      return calls.some(({ goal }) => goal !== undefined) ? found : undefined
    },
  }
}

/** Walks with drawn operations, each from a client of its own. */
export function protocolWalks(protocol: WalkedProtocol): Strategy {
  const { workload } = protocol
  return {
    weight: 1.5,
    turn: (executor, choices) => {
      const nodes = nodeIds(choices.pick(choices.pick([[workload.empty.nodes], workload.sizes])))
      const { types } = workload
      const length = Math.min(workload.clientsMax, 3 * types.length + choices.below(4))
      const planned = Array.from(
        { length },
        (_, at) => [at, 0, { type: types[at % types.length], node: choices.pick(nodes) }] as const,
      )
      const operations = workload
        .redrawn(planned, new Values(choices.seed(), executor.program.numbers))
        .map(([, , op]) => [op, protocol.isRetried(op, nodes) ? 2 : 1] as const)
      const search = { operations, bounds: boundsOf(protocol, nodes.length) }
      const labOf = (program: Program): Lab => protocol.labOf(search, program)
      return walk(executor, { ...executor.challenge, labOf }, choices.seed())
    },
  }
}

function boundsOf({ workload, isAsynchronous }: WalkedProtocol, nodes: number): Bounds {
  const crashes = workload.hasCrashes ? 2 : 0
  return {
    nodes,
    ...(nodes === 1 && { partitions: 0 }),
    crashes,
    partialWrites: crashes,
    stalls: 3 * crashes,
    cuts: 10,
    overlaps: 10,
    delays: 10,
    duplicates: workload.hasDuplicates ? 2 : 0,
    timeouts: isAsynchronous ? 10 : 0,
  }
}

async function walk(
  executor: Executor,
  searched: Challenge,
  seed: number,
): Promise<(Finding & { readonly trial: Trial }) | undefined> {
  const { program, coverage } = executor
  const lab = searched.labOf(program)
  if (lab.exploring === undefined) return undefined
  try {
    const { random: [random] = [], counterexample } = await explore(lab, {
      searches: ['random'],
      seed,
      stepsMax: stepsPerTurn,
      memoryBytesMax: Number.MAX_SAFE_INTEGER,
      onProgress: () => program.onWork?.(),
    })
    coverage.steps += random?.steps ?? 0
    coverage.overhead += random?.steps ?? 0
    coverage.runs += random?.runs ?? 0
    for (const kind of faultKinds) coverage.add(kind, random?.happened[kind] ?? 0)
    if (counterexample === undefined) return undefined
    const trial = { scenario: counterexample.scenario }
    return (await executor.failsSolution(trial, searched)) ? undefined : { trial, searched }
  } catch (error) {
    // Some right answers cannot be searched in rounds, such as nodes that never stop sending.
    if (error instanceof ExploreError) return undefined
    throw error
  }
}

import type { NodeId } from '@lockstep/process'
import { drawAt } from '@lockstep/process/internal'
import {
  type NodeOperation,
  type OperationDraw,
  type Run,
  type Scenario,
  type ScriptedOperation,
  type ScriptedWork,
} from '@lockstep/sim'
import type { ValueDraws, Values } from './values.ts'

/** Yields scenarios, and is given the run of each, from which it derives the next ones. */
export type Generation<Result = void> = Generator<Script, Result, Run>

/** A scenario that lists its operations and faults, so that more can be added. */
export type Script = Scenario & {
  readonly work: ScriptedWork<unknown>
  readonly faults: Extract<Scenario['faults'], readonly unknown[]>
}

/** What the generators know about a challenge. */
export interface Workload {
  /** A scenario with fixed delays, and without operations and faults. */
  readonly empty: Script
  /** The sizes of the clusters. A size may recur, and is then drawn more often. */
  readonly sizes: readonly number[]
  /** The sizes that any scenario has. */
  readonly allSizes: readonly number[]
  readonly clientsMax: number
  readonly availableWith: OperationSource<never>['availableWith']
  readonly services: readonly NodeId[]
  /** The types of the operations. The first one usually writes. */
  readonly types: readonly string[]
  readonly hasCrashes: boolean
  readonly hasLosses: boolean
  readonly hasDuplicates: boolean
  readonly hasPauses: boolean
  /** The stored scenarios that are small enough to be varied. */
  readonly stored: readonly Script[]
  operation(type: string, turn: Omit<OperationDraw, 'draw'>): NodeOperation
  /** Operations of the same types, clients, nodes and times, with drawn arguments. */
  redrawn(
    script: readonly ScriptedOperation<unknown>[],
    values: Values,
  ): readonly ScriptedOperation<NodeOperation>[]
}

/** How a challenge's operations are drawn. */
export interface OperationSource<Op extends NodeOperation> {
  /** Generates one operation of the workload. */
  operation(drawn: OperationDraw): Op
  /**
   * Gives the operations of the extended search any arguments that the task allows. It is called for each run, and
   * its result for each operation, in the order in which each client sends them.
   */
  vary?(values: ValueDraws): (op: Op, client: number) => Op
  /** How many clients the extended search may use at once: from 1 to 500, and 10 by default. */
  readonly clientsMax?: number
  /** Whom a node needs to answer a request. If it is given, the extended search cuts a node off from all others. */
  readonly availableWith?: 'nobody' | 'majority'
}

/** The delay of every message. */
export const messageMs = 20
export const syncMs = 10

const drawsMax = 64
const storedOperationsMax = 30
const storedHealMsMax = 6_000
const lossKinds = ['cut', 'cut-one-way', 'isolate', 'partition', 'lose']

/** Infers the fault model from a challenge's own scenarios: nodes crash and messages get lost only if they do there. */
export function workloadOf<Op extends NodeOperation>(
  source: OperationSource<Op>,
  seeded: readonly Scenario[],
  stored: readonly Scenario[],
  services: readonly NodeId[],
): Workload | undefined {
  const all = [...seeded, ...stored]
  const [first] = all
  if (first === undefined) return undefined
  const kinds = all.flatMap(({ faults }) =>
    'kinds' in faults
      ? Object.entries(faults.kinds).flatMap(([kind, weight]) => (weight > 0 ? [kind] : []))
      : faults.map((fault) => fault.do),
  )
  const turn = { index: 0, client: 0, node: 'n1' }
  const samples = Array.from({ length: 20 }, (_, at) =>
    source.operation({ ...turn, draw: () => at / 20 }),
  )
  return {
    empty: emptied(first),
    sizes: (seeded.length > 0 ? seeded : [first]).map(({ nodes }) => nodes),
    allSizes: [...new Set(all.map(({ nodes }) => nodes))],
    clientsMax: source.clientsMax ?? 10,
    availableWith: source.availableWith,
    services,
    types: [...new Set(samples.map(({ type }) => type))],
    hasCrashes: kinds.includes('crash'),
    hasLosses:
      kinds.some((kind) => lossKinds.includes(kind)) || all.some(({ net }) => (net?.loss ?? 0) > 0),
    hasDuplicates: all.some(({ net }) => (net?.duplicate ?? 0) > 0),
    hasPauses: kinds.includes('pause'),
    stored: stored.filter(isSmallScript),
    operation: (type, at) => operationOf(source, type, at, at.index),
    redrawn: (script, values) => {
      const vary = source.vary?.(values)
      return script.map(([client, atMs, op], index) => {
        const { type, node } = op as NodeOperation
        const drawn = operationOf(source, type, { index, client, node }, values.seed())
        return [client, atMs, vary?.(drawn, client) ?? drawn]
      })
    },
  }
}

function operationOf<Op extends NodeOperation>(
  source: OperationSource<Op>,
  type: string,
  turn: Omit<OperationDraw, 'draw'>,
  seed: number,
): Op {
  let count = 0
  const draw = (): number => drawAt(seed, count++)
  let drawn = source.operation({ ...turn, draw })
  for (let tries = 1; drawn.type !== type && tries < drawsMax; tries++)
    drawn = source.operation({ ...turn, draw })
  return drawn
}

function emptied({ lab, nodes, quietMs, work, net }: Scenario): Script {
  const fifo = net?.fifo === true
  return {
    v: 1,
    lab,
    seed: 1,
    nodes,
    net: { delayMinMs: messageMs, delaySpreadMs: 0, tailShare: 0, loss: 0, duplicate: 0, fifo },
    disk: { syncMinMs: syncMs, syncSpreadMs: 0, loseAll: 1 },
    work: { script: [], timeoutMs: work.timeoutMs },
    faults: [],
    healMs: 1,
    quietMs,
  }
}

function isSmallScript(scenario: Scenario): scenario is Script {
  const { work, faults, healMs, schedule } = scenario
  if ('clients' in work || 'kinds' in faults || schedule !== undefined) return false
  return work.script.length <= storedOperationsMax && healMs <= storedHealMsMax
}

import { serialize } from 'node:v8'
import { labNamed } from '@lockstep/playground/areas'
import { Simulation } from '@lockstep/playground/internal'
import { type Lab, platformTurn, run, type Scenario } from '@lockstep/sim'

/** A lab under a steady load of eight clients. */
export interface Workload {
  readonly name: string
  readonly lab: string
  readonly config?: object
  readonly knobs?: Readonly<Record<string, number>>
  /** Long enough that the cluster keeps up. */
  readonly thinkMs: number
  /** Its share of the usual number of operations, if each has hundreds of events. */
  readonly share?: number
}

/** `run` with its invariants and checkers, or the page's session, which also describes every step. */
type Layer = 'simulator' | 'session'

/** The CPU time of one run, and that of a run with ten times its operations. */
export interface ScalingRow {
  readonly name: string
  readonly layer: Layer
  readonly operations: number
  readonly cpuMs: number
  readonly tenfoldCpuMs: number
  readonly ratio: number
  /** What the session sends in the longer run, as structured clones. */
  readonly tenfoldMegabytes?: number
}

const ids = (name: string, knobs: Readonly<Record<string, number>>): Workload => ({
  name: `idgen, ${name}`,
  lab: 'idgen',
  knobs: { segmentShare: 0, counterShare: 0, insertShare: 0, ...knobs },
  thinkMs: 60,
})
const locks = (name: string, config: object, thinkMs: number, share: number): Workload => ({
  name: `lock, ${name}`,
  lab: 'lock',
  config: { workMs: 5, ...config },
  thinkMs,
  share,
})
const tx = (name: string, config: object): Workload => ({
  name: `tx, ${name}`,
  lab: 'tx',
  config,
  thinkMs: 300,
})

export const workloads: readonly Workload[] = [
  { name: 'raft', lab: 'raft', knobs: { keys: 3, severalShare: 0 }, thinkMs: 60 },
  { name: 'zab', lab: 'zab', thinkMs: 60 },
  { name: 'zk', lab: 'zk', thinkMs: 60 },
  ids('Snowflake', {}),
  ids('segments', { segmentShare: 1 }),
  ids('counter', { counterShare: 1 }),
  ids('UUIDs', { insertShare: 1 }),
  locks('Redis', {}, 400, 1),
  locks('Redlock', { masters: 3 }, 600, 0.5),
  locks('ZooKeeper', { store: 'zookeeper' }, 1_500, 0.2),
  locks('Raft', { store: 'raft' }, 1_500, 0.2),
  tx('XA', { mode: 'xa' }),
  tx('AT', { mode: 'at' }),
  tx('TCC', { mode: 'tcc' }),
  tx('Saga', { mode: 'saga' }),
  tx('log in Raft', { log: 'raft' }),
]

const clients = 8
const shortRuns = 3

/**
 * Measures how the CPU time of a run without faults grows with its operations. After one run that warms up, the short
 * run counts with the mean of three, and the long one runs once. Throws unless every verdict holds.
 */
export async function benchScaling(
  chosen: readonly Workload[],
  usualOperations: Readonly<Record<Layer, number>>,
): Promise<readonly ScalingRow[]> {
  const rows: ScalingRow[] = []
  for (const workload of chosen) {
    for (const layer of ['simulator', 'session'] as const) {
      const operations = Math.ceil(usualOperations[layer] * (workload.share ?? 1))
      await measure(workload, layer, operations)
      let cpuMs = 0
      for (let i = 0; i < shortRuns; i++)
        cpuMs += (await measure(workload, layer, operations)).cpuMs / shortRuns
      const long = await measure(workload, layer, 10 * operations)
      const bytes = long.sent.reduce((sum, message) => sum + serialize(message).length, 0)
      rows.push({
        name: workload.name,
        layer,
        operations,
        cpuMs: Math.round(cpuMs),
        tenfoldCpuMs: Math.round(long.cpuMs),
        ratio: Math.round((long.cpuMs / cpuMs) * 10) / 10,
        ...(layer === 'session' && { tenfoldMegabytes: Math.round(bytes / 1e5) / 10 }),
      })
    }
  }
  return rows
}

async function measure(
  workload: Workload,
  layer: Layer,
  operations: number,
): Promise<{ readonly cpuMs: number; readonly sent: readonly object[] }> {
  const lab = labNamed(workload.lab)
  const scenario = scenarioOf(lab, workload, operations)
  const sent: object[] = []
  let outcome = 'refused'
  const began = process.cpuUsage()
  if (layer === 'simulator') outcome = (await run(lab, scenario)).verdict.is
  else {
    await new Simulation({
      lab,
      scenario,
      request: 1,
      turn: platformTurn(),
      before: undefined,
      send: (message) => {
        sent.push(message)
        if (message.type === 'judged') outcome = message.verdict.is
      },
    }).run()
  }
  const { user, system } = process.cpuUsage(began)
  if (outcome !== 'holds') throw new Error(`${workload.name}, ${operations} operations: ${outcome}`)
  return { cpuMs: (user + system) / 1000, sent }
}

function scenarioOf(lab: Lab, { config, knobs, thinkMs }: Workload, operations: number): Scenario {
  const { timeoutMs } = lab.scenario.work
  return {
    ...lab.scenario,
    config: { ...lab.scenario.config, ...config },
    work: { clients, operations, thinkMs, timeoutMs, ...knobs },
    faults: [],
    // The pauses are random, so the slowest client needs longer than their mean.
    healMs: Math.ceil((operations / clients) * thinkMs * 1.1),
  }
}

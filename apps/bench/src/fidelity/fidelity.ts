import { open } from 'node:fs/promises'
import { join } from 'node:path'
import { liveScenario } from '@lockstep/cluster'
import { labNamed } from '@lockstep/playground/areas'
import type { History, Milliseconds } from '@lockstep/process'
import { inDirectory } from '@lockstep/servers'
import { blankScenario, figuresOf, type Lab, nodeIds, type Run, run } from '@lockstep/sim'
import { median } from '../rounds.ts'
import { type FidelityExperiment, placementOf, withEntry } from './experiments.ts'
import { runLive, type Work } from './live.ts'

export interface FidelityRow {
  readonly experiment: string
  readonly delayMs: string
  readonly operation: string
  readonly syncMs: Milliseconds
  readonly simulatedP50Ms: Milliseconds
  readonly liveP50Ms: Milliseconds
  /** The simulated median minus the live one, relative to the live one. */
  readonly differencePercent: number
  readonly liveAnswered: number
  readonly liveNotAnswered: number
  readonly keptLeader: boolean
}

/** Live timeouts and long delays make the first election slow. */
const loadFromMs = 6_000
const seedsMax = 200

/**
 * Runs each experiment in the simulator for `measureMs`, and then the same operations and pauses on OS processes, with the
 * same settings and delays. The simulated disk gets the sync time of the real one.
 */
export async function benchFidelity(
  experiments: readonly FidelityExperiment[],
  { measureMs }: { readonly measureMs: Milliseconds },
): Promise<readonly FidelityRow[]> {
  const rows: FidelityRow[] = []
  for (const experiment of experiments)
    rows.push(...(await inDirectory((directory) => compare(experiment, measureMs, directory))))
  return rows
}

async function compare(
  experiment: FidelityExperiment,
  measureMs: Milliseconds,
  directory: string,
): Promise<readonly FidelityRow[]> {
  const { name, delayMs, far } = experiment
  const lab = labNamed(experiment.lab)
  const syncMs = await measureSync(join(directory, 'probe'))
  const simulated = await simulate(lab, experiment, syncMs, measureMs)
  const live = await runLive(lab, experiment, workOf(simulated), directory)
  return Object.entries(figuresOf(lab, simulated).operations).map(([operation, figures]) => {
    const latencies = latenciesOf(lab, live.history, operation)
    const [simulatedMs, liveMs] = [figures.p50Ms ?? Number.NaN, median(latencies)]
    return {
      experiment: name,
      delayMs: far === undefined ? String(delayMs) : `${delayMs} and ${far.delayMs}`,
      operation,
      syncMs,
      simulatedP50Ms: rounded(simulatedMs, 1),
      liveP50Ms: rounded(liveMs, 1),
      differencePercent: rounded((100 * (simulatedMs - liveMs)) / liveMs, 1),
      liveAnswered: latencies.length,
      liveNotAnswered: figures.count - latencies.length,
      keptLeader: live.hasKeptLeader,
    }
  })
}

/** The median time of a small write and its sync. Like a node's log, the file has its size already. */
async function measureSync(path: string): Promise<Milliseconds> {
  const [writes, record] = [101, Buffer.alloc(256, 1)]
  await using file = await open(path, 'w')
  await file.write(Buffer.alloc(writes * record.length))
  await file.sync()
  const times: number[] = []
  for (let index = 0; index < writes; index++) {
    const began = performance.now()
    await file.write(record, 0, record.length, index * record.length)
    await file.datasync()
    times.push(performance.now() - began)
  }
  return rounded(median(times), 2)
}

/** The run of the first seed under which the last node is the only leader. ZAB's elections prefer that node. */
async function simulate(
  lab: Lab,
  experiment: FidelityExperiment,
  syncMs: Milliseconds,
  measureMs: Milliseconds,
): Promise<Run> {
  const { nodes: count, clients, delayMs, far } = experiment
  const nodes = nodeIds(count).toReversed()
  const { config, work } = liveScenario(lab, { nodes: count })
  const blank = blankScenario(lab)
  const scenario = {
    ...blank,
    nodes: count,
    config,
    work,
    net: { ...blank.net, delayMinMs: delayMs, delaySpreadMs: 0 },
    disk: { syncMinMs: syncMs, syncSpreadMs: 0 },
    ...placementOf(experiment, nodes),
    // Without pauses that vary by a round trip, the clients fall into step, and chance decides in which order.
    load: { clients, fromMs: loadFromMs, thinkMs: 2 * (far?.delayMs ?? delayMs) },
    healMs: loadFromMs + measureMs,
  }
  const leaderMark = lab.form?.leaderMark
  for (let seed = 1; seed <= seedsMax; seed++) {
    const result = await run(withEntry(lab, experiment, nodes), { ...scenario, seed })
    const elected = [...result.trace.events()].filter(
      ({ kind, name }) => kind === 'mark' && name === leaderMark,
    )
    if (elected.every(({ node }) => node === nodes[0])) return result
  }
  throw new Error(`no seed makes ${nodes[0]} the leader of '${experiment.name}'`)
}

/** The operations of a run's load, and the pauses between them. */
function workOf({ history, load }: Run): Work {
  const work = new Map<string, (readonly [Milliseconds, unknown])[]>()
  const lastEnds = new Map<string, number>()
  for (const event of history) {
    const { client, at } = event
    if (event.type !== 'invoke') lastEnds.set(client, at)
    else if (load?.arrivals.has(event.id) === true) {
      const pauseMs = (at - (lastEnds.get(client) ?? loadFromMs * 1000)) / 1000
      work.set(client, [...(work.get(client) ?? []), [pauseMs, event.op]])
    }
  }
  return work
}

/** The latencies of the answered operations of one type. */
function latenciesOf({ form }: Lab, history: History, type: string): readonly Milliseconds[] {
  const starts = new Map<number, number>()
  return history.flatMap((event) => {
    if (event.type === 'invoke' && Object(event.op).type === type) starts.set(event.id, event.at)
    const start = starts.get(event.id)
    const isAnswered = event.type === 'ok' && form?.isRejection?.(event.value) !== true
    return isAnswered && start !== undefined ? [(event.at - start) / 1000] : []
  })
}

function rounded(value: number, digits: number): number {
  return Number(value.toFixed(digits))
}

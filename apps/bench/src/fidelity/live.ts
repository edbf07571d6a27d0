import { setTimeout as sleep } from 'node:timers/promises'
import { Cluster, ClusterClient, holderOf, LiveHistory, liveScenario } from '@lockstep/cluster'
import { nodeProgram } from '@lockstep/playground/node'
import type { History, Milliseconds, NodeId, Recorder } from '@lockstep/process'
import type { Lab, PlannedOperation } from '@lockstep/sim'
import { Sites } from '@lockstep/sim/internal'
import { type FidelityExperiment, placementOf, withEntry } from './experiments.ts'

const name = 'fidelity'
const electionMsMax = 60_000

/** The operations of each client in order, each with the pause before it. */
export type Work = ReadonlyMap<NodeId, readonly (readonly [pauseMs: Milliseconds, op: unknown])[]>

export interface LiveRun {
  readonly history: History
  /** False if a busy machine has caused an election, after which the sites and the entry may be others. */
  readonly hasKeptLeader: boolean
}

/** Runs an experiment on OS processes. */
export async function runLive(
  lab: Lab,
  experiment: FidelityExperiment,
  work: Work,
  directory: string,
): Promise<LiveRun> {
  const { nodes: count } = experiment
  const program = nodeProgram(lab.name)
  await using cluster = await Cluster.start({
    program,
    lab,
    cluster: name,
    nodes: count,
    directory,
  })
  const leader = await awaitLeader(cluster, lab)
  const nodes = cluster.nodes.toSorted((a, b) => Number(b === leader) - Number(a === leader))
  await delayLinks(cluster, experiment, nodes, [...work.keys()])
  const shared = {
    lab: inClosedLoop(withEntry(lab, experiment, nodes)),
    scenario: liveScenario(lab, { nodes: count }),
    cluster: name,
    nodes: cluster.urls,
  }
  const history = new LiveHistory()
  await Promise.all(
    Array.from(work, async ([id, operations]) => {
      await using client = new ClusterClient({ ...shared, id })
      await client.run(operations, history.recorder(id))
    }),
  )
  return {
    history: history.events,
    hasKeptLeader: (await holderOf(cluster, lab, 'leader')) === leader,
  }
}

/** The lab with clients for which the time of an operation counts from the end of the one before. */
function inClosedLoop(lab: Lab): Lab {
  const client: Lab['client'] = (seat) => {
    const { port, record } = seat
    const began = port.elapsed()
    const operations: PlannedOperation<unknown>[] = []
    const offer = (): void => {
      const next = seat.operations[operations.length]
      if (next !== undefined) operations.push([port.elapsed() - began + next[0], next[1]])
    }
    const thenOffer =
      <Result>(end: (id: number, result: Result) => void) =>
      (id: number, result: Result): void => {
        end(id, result)
        offer()
      }
    const looping: Recorder = {
      invoke: (op) => record.invoke(op),
      ok: thenOffer((id, value) => record.ok(id, value)),
      fail: thenOffer((id, why) => record.fail(id, why)),
      info: thenOffer((id, why) => record.info(id, why)),
    }
    offer()
    return lab.client({ ...seat, operations, record: looping })
  }
  return { ...lab, client }
}

/** Resolves with `undefined` in a lab without leaders. */
async function awaitLeader(cluster: Cluster, lab: Lab): Promise<NodeId | undefined> {
  if (!lab.roles.includes('leader')) return undefined
  for (const until = performance.now() + electionMsMax; performance.now() < until; ) {
    const leader = await holderOf(cluster, lab, 'leader')
    if (leader !== undefined) return leader
    await sleep(50)
  }
  throw new Error(`the nodes of ${lab.name} have elected no leader`)
}

/** A node delays what it sends, and also what it receives from a client. */
async function delayLinks(
  cluster: Cluster,
  experiment: FidelityExperiment,
  nodes: readonly NodeId[],
  clients: readonly NodeId[],
): Promise<void> {
  const sites = new Sites(placementOf(experiment, nodes))
  const all = [...nodes, ...clients]
  for (const from of all) {
    for (const to of all.filter((id) => id !== from)) {
      const by = sites.linkOf(from, to)?.delayMs ?? experiment.delayMs
      await cluster.apply({ do: 'slow', from, to, by })
    }
  }
}

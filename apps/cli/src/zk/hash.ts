import type { NodeId, Port } from '@lockstep/process'
import { type TreeClient, type ZabView, zxidHex } from '@lockstep/zab'
import type { Command } from 'commander'
import {
  askUntil,
  type Comparison,
  memberHashOf,
  reportComparison,
} from '../backup/compare-replicas.ts'
import { NodeStates } from '../terminal/node-states.ts'
import type { RunningCluster } from '../terminal/running-cluster.ts'
import { ensembleCommand, withTree, type ZkOptions } from './connection.ts'

/** A server forgets a request after ten seconds, so a silent one must not delay the others for that long. */
const announceWithinMs = 3000

/** Compares the replicas of the tree. */
export function addHash(zk: Command): void {
  ensembleCommand(
    zk,
    'hash',
    'Compares the znodes and sessions of all servers at one zxid. Exits with 1 if they differ, and with 4 if a server gave no hash.',
    'hash',
  ).action((options: ZkOptions) =>
    withTree(options, async (tree, cluster, port) => {
      const comparison = await compareTrees(tree, port, cluster, options.timeout)
      reportComparison(comparison, options.json === true)
    }),
  )
}

/** Closes `tree`, which must be a new client: every server hashes its tree at the end of that session. */
export async function compareTrees(
  tree: TreeClient,
  port: Port,
  cluster: RunningCluster,
  timeoutMs: number,
): Promise<Comparison> {
  const opened = await tree.exists('/')
  const { ids, problem } = await serversOf(cluster, timeoutMs)
  const why = opened.type === 'ok' ? problem : opened.text
  if (why !== undefined) return { at: undefined, members: ids.map((id) => ({ id, problem: why })) }
  const request = { type: 'TreeHash', session: tree.session }
  const announcements = ids.map(async (id) => {
    const withinMs = Math.min(timeoutMs, announceWithinMs)
    return { id, result: await askUntil(port, id, request, ['waiting'], withinMs) }
  })
  const announced = await Promise.all(announcements)
  await tree.close()
  const results = await Promise.all(
    announced.map(async ({ id, result }) => ({
      id,
      result:
        result.type === 'waiting'
          ? await askUntil(port, id, request, ['hashed'], timeoutMs)
          : result,
    })),
  )
  const zxid = results.find(({ result }) => result.zxid !== undefined)?.result.zxid
  const members = results.map(({ id, result }) => memberHashOf(id, result))
  return { at: zxid && `zxid ${zxidHex(zxid)}`, members }
}

/** The given servers, and the voters and observers that they know of. */
async function serversOf(
  cluster: RunningCluster,
  timeoutMs: number,
): Promise<{ readonly ids: readonly NodeId[]; readonly problem?: string }> {
  const nodes = await new NodeStates<ZabView>(cluster, timeoutMs, 'lastZxid').of(cluster.urls)
  const views = nodes.flatMap(({ state }) => state?.view ?? [])
  const known = views.flatMap(({ voters, followers }) => [
    ...voters,
    ...followers.map(({ id }) => id),
  ])
  const ids = [...new Set([...Object.keys(cluster.urls), ...known])]
  return views.length > 0 ? { ids } : { ids, problem: 'no server named the voters' }
}

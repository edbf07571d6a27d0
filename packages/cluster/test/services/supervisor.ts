import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { Cluster, lastLines } from '../../src/index.ts'
import { lab } from '../counter.ts'

/**
 * Supervises a cluster of three nodes in the directory of its first argument, and pauses those that
 * the others name once they are connected. Then it tells their process ids, and waits to be killed.
 */
const [directory = '', ...paused] = process.argv.slice(2)
const cluster = await Cluster.start({
  program: { file: fileURLToPath(new URL('../counter-node.ts', import.meta.url)) },
  lab,
  cluster: 'test',
  nodes: 3,
  directory,
})
const isConnected = async (id: string): Promise<boolean> => {
  const lines = await lastLines(cluster.logOf(id), 20)
  return lines.some((line) => line.endsWith('reached a peer peer=n1'))
}
while (!((await isConnected('n2')) && (await isConnected('n3')))) await sleep(20)
for (const node of paused) await cluster.apply({ do: 'pause', node })
process.on('disconnect', () => process.exit())
process.send?.(cluster.status().map(({ pid }) => pid))

import { startNode } from '@lockstep/host'
import type { CounterModule } from '../readme/example.ts'

/** One node of the README's counter in an OS process of its own. It is told its peers, and ends with its parent. */
const [module = '', id = '', directory = ''] = process.argv.slice(2)
const { build } = (await import(module)) as CounterModule
const node = await startNode({ id, cluster: 'counter', directory, build })
process.on('message', (peers) => node.setPeers(peers as Readonly<Record<string, string>>))
process.on('disconnect', () => process.exit())
process.send?.(node.url)

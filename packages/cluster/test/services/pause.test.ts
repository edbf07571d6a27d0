import { fileURLToPath } from 'node:url'
import { connectControl, type HostEvent } from '@lockstep/host'
import { inDirectory } from '@lockstep/servers'
import { expect, test } from 'vitest'
import { Cluster, type NodeProgram } from '../../src/index.ts'
import { lab } from '../counter.ts'

const program: NodeProgram = {
  file: fileURLToPath(new URL('../counter-node.ts', import.meta.url)),
  nodeArgs: ['--conditions=@lockstep/source'],
}

test('a node whose pause outlasts the silence of its links is still supervised', async () => {
  await inDirectory(async (directory) => {
    const cluster = await Cluster.start({ program, lab, cluster: 'test', nodes: 2, directory })
    try {
      const events: HostEvent[] = []
      const control = cluster.control('n1')
      control?.onEvents((batch) => events.push(...batch))
      await control?.look()
      // This link begins later than the supervisor's, and tolerates a longer silence.
      const url = cluster.urls['n1'] ?? ''
      const witness = await connectControl(url, 'test', undefined, { silenceMs: 10_000 })
      await cluster.apply({ do: 'pause', node: 'n1' })
      await witness.closed
      await cluster.apply({ do: 'crash', node: 'n2' })
      await cluster.apply({ do: 'restart', node: 'n2' })
      events.length = 0
      await cluster.apply({ do: 'resume', node: 'n1' })
      await cluster.apply({ do: 'stall', node: 'n1', by: 1 })
      await expect.poll(() => events.map(({ kind }) => kind)).toContain('stall')
      await expect.poll(() => events.map(({ name }) => name)).toContain('reached a peer')
    } finally {
      await cluster.stop()
    }
  })
})

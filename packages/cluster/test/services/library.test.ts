import { startNode } from '@lockstep/host'
import { libraryCases } from '@lockstep/process/testing'
import { temporaryDirectory } from '@lockstep/servers'
import { describe, expect, test } from 'vitest'
import { Cluster, ClusterClient, liveScenario } from '../../src/index.ts'
import { buildOf, lab } from '../counter.ts'

const scenario = liveScenario(lab, { nodes: 2, timeoutMs: 60_000 })

describe('ClusterClient', () => {
  const library = {
    numbers: [],
    isObserved: true,
    async open({ observe: onExchange }) {
      const folder = await temporaryDirectory('lockstep-cluster-')
      const directory = folder.path
      const node = await startNode({ id: 'n1', cluster: 'test', directory, build: buildOf('n1') })
      const nodes = { n1: node.url }
      const client = new ClusterClient({
        lab,
        scenario,
        cluster: 'test',
        id: 'c1',
        nodes,
        onExchange,
      })
      const operate = async () => expect((await client.operate({ type: 'add' })).type).toBe('ok')
      return { closable: client, operate, end: () => node.stop(0).then(() => folder.remove()) }
    },
  }
  // Each operation waits for a real disk.
  test.each(libraryCases(library, 200))('$name', ({ run }) => run())
})

test.each([{ nodes: Number.NaN }, { logLevel: 'loud' }, { onchange() {} }])(
  'a cluster with %j starts no process',
  async (wrong) => {
    const options = { program: { file: '' }, lab, cluster: 'test', nodes: 2, directory: '' }
    await expect(Cluster.start({ ...options, ...wrong })).rejects.toMatchObject({
      code: 'invalid-option',
    })
  },
)

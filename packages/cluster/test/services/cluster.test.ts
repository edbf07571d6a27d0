import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { inDirectory } from '@lockstep/servers'
import { expect, test } from 'vitest'
import { Cluster, ClusterClient, liveScenario, type NodeProgram } from '../../src/index.ts'
import { lab } from '../counter.ts'

const program: NodeProgram = {
  file: fileURLToPath(new URL('../counter-node.ts', import.meta.url)),
  nodeArgs: ['--conditions=@lockstep/source'],
}

test('a lab and a file of three lines are a live cluster, which keeps what it answered', async () => {
  await inDirectory(async (directory) => {
    const cluster = await Cluster.start({ program, lab, cluster: 'test', nodes: 2, directory })
    const client = new ClusterClient({
      lab,
      scenario: liveScenario(lab, { nodes: 2 }),
      cluster: 'test',
      id: 'c1',
      nodes: cluster.urls,
    })
    try {
      const add = { type: 'add' }
      expect(await client.operate(add)).toEqual({ type: 'ok', value: 1 })
      expect(await client.operate(add)).toEqual({ type: 'ok', value: 2 })
      await cluster.apply({ do: 'crash', node: 'n1' })
      expect(cluster.status().map(({ standing }) => standing)).toEqual(['down', 'up'])
      expect(await client.operate(add)).toMatchObject({ type: 'info' })
      await cluster.apply({ do: 'restart', node: 'n1' })
      client.setNodes(cluster.urls)
      await expect.poll(() => client.operate({ type: 'read' })).toEqual({ type: 'ok', value: 2 })
      await cluster.apply({ do: 'lose-disk', node: 'n1' })
      expect(cluster.status().map(({ standing }) => standing)).toEqual(['down', 'up'])
      await cluster.apply({ do: 'heal' })
      client.setNodes(cluster.urls)
      await expect.poll(() => client.operate({ type: 'read' })).toEqual({ type: 'ok', value: 0 })
      const foreign = cluster.apply({ do: 'swap-disk', node: 'n1' })
      await expect(foreign).rejects.toThrow('Only a simulated cluster can have this fault.')
      client.apply({ do: 'crash', node: 'c1' })
      expect(await client.operate(add)).toMatchObject({
        type: 'fail',
        why: 'c1 is down, restart it first',
        fact: expect.objectContaining({ say: 'client.not-sent' }),
      })
      client.apply({ do: 'restart', node: 'c1' })
      expect(await client.operate({ type: 'read' })).toEqual({ type: 'ok', value: 0 })
    } finally {
      await client.close()
      await cluster.stop()
    }
  })
})

test('a node that cannot start says why, and so do a flaw and a setting that the lab does not have', async () => {
  await inDirectory(async (directory) => {
    const options = { program, lab, cluster: 'test', nodes: 2, directory }
    const missing = { ...program, file: join(directory, 'missing.ts') }
    await expect(Cluster.start({ ...options, program: missing })).rejects.toThrow(
      /^n\d exited before it listened \(exit code 1\)\. [^]*missing\.ts/,
    )
    await expect(Cluster.start({ ...options, flaws: ['answer-late'] })).rejects.toThrow(
      "The lab 'counter' has no flaw called 'answer-late'. Choose one of: answer-early.",
    )
    await expect(Cluster.start({ ...options, settings: { speed: 1 } })).rejects.toThrow(
      "The lab 'counter' has no setting called 'speed'.",
    )
  })
})

test('a node whose log is damaged is not waited for', async () => {
  await inDirectory(async (directory) => {
    await mkdir(join(directory, 'n1'))
    await writeFile(join(directory, 'n1', '0000000001.log'), 'This is not a log. '.repeat(9))
    const options = { program, lab, cluster: 'test', nodes: 2, directory }
    await expect(Cluster.start(options)).rejects.toThrow(
      /^n1 exited before it listened \(exit code 1\)\. 0000000001\.log is damaged/,
    )
  })
})

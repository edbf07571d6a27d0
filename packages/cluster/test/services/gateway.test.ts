import { once } from 'node:events'
import { connect, createServer } from 'node:net'
import { fileURLToPath } from 'node:url'
import { inDirectory } from '@lockstep/servers'
import { expect, onTestFinished, test } from 'vitest'
import { Cluster, type NodeProgram } from '../../src/index.ts'
import { lab } from '../counter.ts'

const program: NodeProgram = {
  file: fileURLToPath(new URL('../counter-node.ts', import.meta.url)),
  nodeArgs: ['--conditions=@lockstep/source'],
}

test('the supervisor sees outside clients, and a restarted node keeps its port if it can', async () => {
  await inDirectory(async (directory) => {
    const options = { program, lab, cluster: 'test', nodes: 2, directory, gatewayPort: 0 }
    await using cluster = await Cluster.start(options)
    const { endpoints = '', command } = cluster.gateway ?? {}
    expect(command).toBe(`echo ${endpoints}`)
    const second = { host: '127.0.0.1', port: Number(endpoints.split(':').at(-1)) }

    const socket = connect(second).on('error', () => {})
    socket.write('hello')
    expect(String(await once(socket, 'data'))).toBe('n2')
    const requests = [{ text: 'hello', outcome: 'echoed' }]
    await expect
      .poll(() => cluster.gateway?.clients)
      .toMatchObject([{ node: 'n2', sessions: ['one'], watches: ['n1'], requests }])

    await cluster.apply({ do: 'crash', node: 'n2' })
    expect(cluster.gateway).toMatchObject({ endpoints, connected: 0, clients: [] })
    await cluster.apply({ do: 'restart', node: 'n2' })
    expect(cluster.gateway?.endpoints).toBe(endpoints)

    await cluster.apply({ do: 'crash', node: 'n2' })
    const squatter = createServer().listen(second)
    onTestFinished(() => void squatter.close())
    await once(squatter, 'listening')
    await cluster.apply({ do: 'restart', node: 'n2' })
    expect(cluster.gateway?.endpoints).not.toBe(endpoints)
  })
})

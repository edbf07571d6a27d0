import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { LockstepError } from '@lockstep/process/async'
import { startRaft } from '@lockstep/raft/node'
import { freePorts, temporaryDirectory } from '@lockstep/servers'
import { startZab } from '@lockstep/zab/node'
import { describe, expect, onTestFinished, test } from 'vitest'
import { Counter } from '../packages/testing/src/counter.ts'

const twins = [
  {
    name: 'raft',
    page: 'docs/guides/raft.md',
    start: startRaft,
    config: { snapshotEntries: 2, keepEntries: 0 },
  },
  {
    name: 'zab',
    page: 'packages/zab/README.md',
    start: startZab,
    config: { snapshotTxns: 2, keepTxns: 0 },
  },
]

async function siteOf({ start, config }, size: number) {
  const directory = await temporaryDirectory('lockstep-twins-')
  onTestFinished(() => directory.remove())
  const ports = await freePorts(size)
  const peers = Object.fromEntries(ports.map((port, i) => [`n${i + 1}`, `127.0.0.1:${port}`]))
  const client = { timeoutMs: 50_000, attemptTimeoutMs: 20_000 }
  return async (id: string, options = {}) => {
    const own = { id, directory: join(directory.path, id), machine: new Counter() }
    const node = await start({ ...own, peers, client, config, ...options })
    onTestFinished(() => node.stop())
    return node
  }
}

describe.each(twins)('$name', (twin) => {
  test('has the counter in its manual', () => {
    const classIn = (path: string) =>
      /class Counter \{[^]*?\n\}/
        .exec(readFileSync(new URL(path, import.meta.url), 'utf8'))?.[0]
        .replaceAll(/ \/\/.*/g, '')
    expect(classIn(`../${twin.page}`)).toBe(classIn('../packages/testing/src/counter.ts'))
  })

  test('replicates the counter on three nodes', async () => {
    const start = await siteOf(twin, 3)
    const nodes = await Promise.all(['n1', 'n2', 'n3'].map((id) => start(id)))
    await Promise.all(nodes.map((node) => node.ready()))
    expect(await nodes[0].client.propose(5)).toBe(5)
    for (const { client } of nodes) await expect.poll(() => client.query()).toBe(5)
    await expect.poll(() => nodes.filter(({ isLeader }) => isLeader).length).toBe(1)
  })

  test('refuses what the counter does not accept, and every call after its end', async () => {
    const start = await siteOf(twin, 1)
    const node = await start('n1')
    const refusal = await node.client.propose('one').catch((error) => error)
    expect(refusal).toBeInstanceOf(LockstepError)
    expect(refusal).toMatchObject({ kind: 'invalid', maybeApplied: false })

    await node[Symbol.asyncDispose]()
    expect(node.leader).toBeUndefined()
    await expect(node.client.propose(1)).rejects.toMatchObject({ code: 'closed', kind: 'closed' })
    await expect(node.ready()).rejects.toMatchObject({ code: 'closed' })
  })

  test('restores the counter from a snapshot', async () => {
    const start = await siteOf(twin, 1)
    const restored = { count: 0 }
    // A snapshot is written in the background, so a node may stop without it.
    for (let count = 0; restored.count === 0;) {
      const machine = new Counter()
      const restore = machine.restore.bind(machine)
      machine.restore = (saved) => restore((restored.count = saved))
      await using node = await start('n1', { machine })
      for (let i = 0; i < 5; i++) expect(await node.client.propose(1)).toBe(++count)
    }
  })

  test.each([
    { id: 'n2' },
    { peers: {} },
    { secrets: 'misspelt' },
    { colour: 'unknown' },
    { config: { colour: 1 } },
    { config: { pendingMax: Number.NaN } },
    { client: { timeoutMs: Number.NaN } },
  ])('refuses %j before it takes the directory or the port', async (options) => {
    const start = await siteOf(twin, 1)
    await expect(start('n1', options)).rejects.toMatchObject({ code: 'invalid-option' })
    await start('n1')
  })
})

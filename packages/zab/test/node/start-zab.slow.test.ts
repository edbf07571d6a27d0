import { cp } from 'node:fs/promises'
import { join } from 'node:path'
import { freePorts, temporaryDirectory } from '@lockstep/servers'
import { Counter } from '@lockstep/testing/counter'
import { expect, onTestFinished, test } from 'vitest'
import { orThrow, ZabError } from '../../src/index.ts'
import { connectTree, startZab } from '../../src/node/index.ts'

const client = { timeoutMs: 50_000, sessionTimeoutMs: 60_000, attemptTimeoutMs: 20_000 }

async function site(size: number) {
  const directory = await temporaryDirectory('lockstep-start-zab-')
  onTestFinished(() => directory.remove())
  const ports = await freePorts(size)
  const peers = Object.fromEntries(ports.map((port, i) => [`n${i + 1}`, `127.0.0.1:${port}`]))
  return async (id: string, options = {}) => {
    const node = await startZab({
      id,
      peers,
      directory: join(directory.path, id),
      client,
      bootstrapDelayMs: 0,
      ...options,
    })
    onTestFinished(() => node.stop())
    return node
  }
}

test('an observer serves the tree, and its session ends when it stops', async () => {
  const start = await site(2)
  const options = { observers: ['n2'], config: { sessionMinMs: 60_000, ephemeralsMax: 1 } }
  const [voter, observer] = await Promise.all([start('n1', options), start('n2', options)])
  await Promise.all([voter.ready(), observer.ready()])
  orThrow(await observer.tree.create('/a', '', { mode: 'ephemeral' }))
  expect(await observer.tree.create('/b', '', { mode: 'ephemeral' })).toMatchObject({
    code: 'too-many-ephemerals',
  })
  expect([observer.leader, observer.view().standing]).toEqual(['n1', 'observing'])
  await observer.stop()
  expect(observer.tree.ended.aborted).toBe(true)
  await expect.poll(async () => orThrow(await voter.tree.exists('/a'))).toBeNull()
})

test('a client takes a place at one server, so more servers hold more clients', async () => {
  const start = await site(2)
  // The built-in client of each server takes a place at both.
  const options = { observers: ['n2'], linksMax: 3 }
  const [n1, n2] = await Promise.all([start('n1', options), start('n2', options)])
  await Promise.all([n1.ready(), n2.ready()])
  await Promise.all([n1, n2].map(async ({ tree }) => orThrow(await tree.sync())))
  const nodes = { n1: n1.address, n2: n2.address }
  const connect = async () => {
    const one = await connectTree({ ...client, cluster: 'zab', nodes })
    onTestFinished(() => one.close())
    return one.server
  }
  expect(new Set([await connect(), await connect()])).toEqual(new Set(['n1', 'n2']))
})

test('a server without a majority is not ready, and still stops', async () => {
  const node = await (await site(2))('n1')
  await expect(node.ready({ timeoutMs: 1 })).rejects.toThrow(ZabError)
  const asked = node.tree.get('/')
  await node.stop()
  expect(await asked).toMatchObject({ type: 'failed' })
})

test.each([
  [{ observers: ['n9'] }, 'observers'],
  [{ observers: ['n1'] }, 'voters'],
  [{ machine: Object.assign(new Counter(), { advance() {} }) }, 'advance'],
])('%j is refused', async (options, name) => {
  await expect((await site(1))('n1', options)).rejects.toMatchObject({
    code: 'invalid-option',
    message: expect.stringContaining(name),
  })
})

test('a voter that lost its disk does not bootstrap beside the history of its observer', async () => {
  const start = await site(2)
  const options = { observers: ['n2'], config: { initLimitMs: 100_000 }, bootstrapDelayMs: 50_000 }
  const [voter, observer] = await Promise.all([start('n1', options), start('n2', options)])
  orThrow(await observer.tree.create('/a'))
  await voter.stop()
  const empty = await temporaryDirectory('lockstep-start-zab-')
  onTestFinished(() => empty.remove())
  const wiped = await start('n1', { ...options, directory: empty.path })
  const why = (): Promise<unknown> => wiped.ready({ timeoutMs: 1 }).catch(String)
  await expect.poll(why, { timeout: 50_000 }).toContain('the observer n2 has a history')
})

test('a server that must not bootstrap says why it is not ready', async () => {
  const node = await (await site(1))('n1', { bootstrap: false })
  await expect(node.ready({ timeoutMs: 200 })).rejects.toThrow('its disk is empty')
})

test('a session expires at a server whose disk was put back to before its writes', async () => {
  const [start, directory] = [await site(1), await temporaryDirectory('lockstep-restored-')]
  onTestFinished(() => directory.remove())
  const [live, copy] = [join(directory.path, 'live'), join(directory.path, 'copy')]
  const peers = { n1: `127.0.0.1:${(await freePorts(1))[0]}` }
  const first = await start('n1', { peers, directory: live })
  const holder = await connectTree({ ...client, cluster: 'zab', nodes: peers })
  onTestFinished(() => holder.close())
  orThrow(await holder.create('/a', ''))
  await first.stop()
  await cp(live, copy, { recursive: true })
  const second = await start('n1', { peers, directory: live })
  orThrow(await holder.create('/lock', '', { mode: 'ephemeral' }))
  for (let writes = 0; writes < 5; writes++) orThrow(await holder.set('/lock', 'mine'))
  await second.stop()
  await start('n1', { peers, directory: copy })
  expect(await holder.exists('/lock')).toMatchObject({ code: 'session-expired' })
})

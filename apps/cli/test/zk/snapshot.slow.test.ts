import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { connectClient, startNode } from '@lockstep/host'
import { inDirectory } from '@lockstep/servers'
import { compareZxids, orThrow, TreeClient, treeServer, treeShapes } from '@lockstep/zab'
import { afterEach, expect, test } from 'vitest'
import { restoreTree } from '../../src/zk/snapshot/restore.ts'
import { saveTree } from '../../src/zk/snapshot/save.ts'

const closing: (() => Promise<unknown>)[] = []
async function stopAll(): Promise<void> {
  for (const close of closing.splice(0).toReversed()) await close()
}
afterEach(stopAll)

/** Starts an ensemble on the disks in a directory. */
async function startEnsemble(directory: string, voters: readonly string[]) {
  const build = treeServer({ voters, tree: { sessionMinMs: 100 } })
  const nodes = await Promise.all(
    voters.map((id) =>
      startNode({ id, cluster: 'c', directory: join(directory, id), build, shapes: treeShapes }),
    ),
  )
  closing.push(() => Promise.all(nodes.map((node) => node.stop(0))))
  const urls = Object.fromEntries(nodes.map(({ id, url }) => [id, url]))
  for (const node of nodes) node.setPeers(urls)
  const connect = (options = {}): TreeClient => {
    const port = connectClient({ cluster: 'c', nodes: urls, shapes: treeShapes })
    const ending = new AbortController()
    closing.push(() => (ending.abort(), port.close()))
    const { signal } = ending
    return new TreeClient(port, { nodes: voters, timeoutMs: 30_000, signal, ...options })
  }
  return { connect, cluster: { name: 'c', urls, secret: undefined } }
}

test('other voters go on from a backup: with the whole tree, higher zxids and no old session', {
  timeout: 60_000,
}, async () => {
  await inDirectory(async (directory) => {
    const file = join(directory, 'backup')
    const old = await startEnsemble(join(directory, 'old'), ['n1'])
    const credentials = ['ann:sesame']
    const ann = old.connect({ credentials, sessionTimeoutMs: 1500 })
    const acl = [{ scheme: 'auth', id: '', permissions: ['read'] }] as const
    orThrow(await ann.create('/own', '中 \u2028', { acl }))
    orThrow(await ann.create('/q'))
    orThrow(await ann.setQuota('/q', { nodesMax: 100, bytesMax: null }))
    // These fill more parts than one answer of the node holds.
    const large = Array.from({ length: 20 }, () =>
      ann.create('/q/n-', 'x'.repeat(20_000), { sequential: true }),
    )
    for (const created of await Promise.all(large)) orThrow(created)
    orThrow(await ann.delete('/q/n-0000000019'))
    orThrow(await ann.create('/q/held', '', { mode: 'ephemeral' }))
    const bytes = { data: '/w==', encoding: 'base64' } as const
    orThrow(await ann.multi([{ type: 'set', path: '/', version: null, ...bytes }]))
    const own = orThrow(await ann.get('/own'))
    await saveTree(old.connect(), old.cluster, file)
    const lost = orThrow(await old.connect().create('/lost')).stat?.czxid
    await stopAll()

    const members = ['a', 'b', 'c']
    const { backup, epoch } = await restoreTree(file, {
      directory: join(directory, 'new'),
      members,
    })
    expect(backup).toMatchObject({ cluster: 'c', znodes: 23, sessions: 2 })
    const { connect } = await startEnsemble(join(directory, 'new'), members)
    const tree = connect({ credentials })
    expect(orThrow(await tree.get('/own'))).toEqual(own)
    expect(orThrow(await tree.get('/'))).toMatchObject(bytes)
    expect(await connect().get('/own')).toMatchObject({ code: 'no-auth' })
    expect(orThrow(await tree.children('/'))).toEqual(['own', 'q'])
    await expect
      .poll(() => tree.exists('/q/held'), { timeout: 30_000 })
      .toMatchObject({ value: null })
    const { path, stat } = orThrow(await tree.create('/q/n-', '', { sequential: true }))
    expect(path).toBe('/q/n-0010000021')
    expect(orThrow(await tree.getQuota('/q'))).toMatchObject({ nodes: 21, bytes: 19 * 20_000 })
    const later = lost && { ...lost, epoch: lost.epoch + 100 }
    expect(stat && later && compareZxids(stat.czxid, later)).toBeGreaterThan(0)
    await stopAll()

    await restoreTree(file, {
      directory: join(directory, 'again'),
      members: ['a'],
      after: epoch + 1,
    })
    const again = (await startEnsemble(join(directory, 'again'), ['a'])).connect()
    const next = orThrow(await again.create('/q/n-', '', { sequential: true }))
    expect(next.path).toBe('/q/n-0020000021')
    expect(next.stat?.czxid.epoch).toBeGreaterThan(epoch + 100)
    await stopAll()
  })
})

test('a server that refuses the backup leaves no file', async () => {
  await inDirectory(async (directory) => {
    const { connect, cluster } = await startEnsemble(join(directory, 'old'), ['n1'])
    const tree = connect()
    const stranger = { ...cluster, name: 'another' }
    await expect(saveTree(tree, stranger, join(directory, 'backup'))).rejects.toThrow('no backup')
    expect(await readdir(directory)).toEqual(['old'])
    await stopAll()
  })
})

import { readdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { connectClient, startNode } from '@lockstep/host'
import { RecordLog } from '@lockstep/host/wal'
import {
  everyKey,
  type KeyValue,
  replicatedStore,
  type SavedSnapshot,
  type StoreClient as Store,
  StoreClient,
  type StoreOptions,
  storeShapes,
} from '@lockstep/raft'
import { inDirectory } from '@lockstep/servers'
import { afterEach, describe, expect, test, vi } from 'vitest'
import { readBackup } from '../../src/backup/backup-file.ts'
import { storeFormat } from '../../src/raft/snapshot/format.ts'
import { restoreStore } from '../../src/raft/snapshot/restore.ts'
import { saveBackup } from '../../src/raft/snapshot/save.ts'

const members = ['n1', 'n2', 'n3']
const closing: (() => Promise<void>)[] = []
afterEach(async () => {
  for (const close of closing.splice(0).toReversed()) await close()
})

/** Starts a cluster on the disks in a directory, and connects to it. */
async function startStore(
  directory: string,
  ids: readonly string[],
  options: Partial<StoreOptions> = {},
) {
  const build = replicatedStore({ nodes: ids, ...options })
  const nodes = await Promise.all(
    ids.map((id) =>
      startNode({ id, cluster: 'c', directory: join(directory, id), build, shapes: storeShapes }),
    ),
  )
  const urls = Object.fromEntries(nodes.map(({ id, url }) => [id, url]))
  for (const node of nodes) node.setPeers(urls)
  const port = connectClient({ id: 'app', cluster: 'c', nodes: urls, shapes: storeShapes })
  const stop = async (): Promise<void> => {
    await port.close()
    await Promise.all(nodes.map((node) => node.stop(0)))
  }
  closing.push(stop)
  const cluster = { name: 'c', urls, secret: undefined, tls: undefined }
  return { store: new StoreClient(port, { nodes: ids, timeoutMs: 20_000 }), cluster, stop }
}

async function keysOf(store: Store, revision = 0): Promise<readonly KeyValue[]> {
  const read = await store.try.range(everyKey, { revision })
  if (read.type !== 'ok') throw new Error(read.text)
  return read.value.kvs
}

describe('a backup of a running cluster', () => {
  test('has all keys of one revision, and a new cluster begins with them', {
    timeout: 60_000,
  }, async () => {
    await inDirectory(async (directory) => {
      const file = join(directory, 'backup')
      const { store, cluster, stop } = await startStore(join(directory, 'old'), ['n1'], {
        answerBytesMax: 500,
      })
      await store.grant(60_000, { id: 7 })
      await store.put('leased', '\u2028 中 \n', { lease: 7 })
      for (let i = 0; i < 30; i++) await store.put(`k${i}`, String(i))
      await store.delete('k23')
      const saving = saveBackup(store.try, cluster, file)
      const during = Array.from({ length: 20 }, (_, i) => store.put(`k${i}`, 'later'))
      await Promise.all([saving, ...during])
      const summary = await readBackup(file, storeFormat)
      expect(summary).toMatchObject({ version: 1, cluster: 'c', keys: 30, leases: 1 })
      const saved = await keysOf(store, summary.revision)
      await stop()

      const fresh = join(directory, 'new')
      const restored = await restoreStore(file, { directory: fresh, members, wallMs: Date.now() })
      expect(restored).toMatchObject({ backup: summary })
      await expect(restoreStore(file, { directory: fresh, members })).rejects.toThrow(
        /something in .* already/,
      )
      expect((await readdir(directory)).toSorted()).toEqual(['backup', 'new', 'old'])

      const { store: next } = await startStore(fresh, ['n1', 'n2', 'n3'])
      expect(await keysOf(next)).toEqual(saved)
      expect(await next.try.timeToLive(7, { keys: true })).toMatchObject({
        value: { keys: ['leased'] },
      })
      expect(await next.try.put('k0', 'new')).toEqual({ type: 'ok', value: undefined })
      // The old cluster went on after the backup, so this revision was another one there.
      const watched = (
        await next.try.watch(everyKey, { fromRevision: summary.revision + 5 }).next()
      ).value
      expect(watched).toEqual({ type: 'compacted', compacted: restored.revision })

      const issued = (await next.range(everyKey)).revision
      const { revision } = await restoreStore(file, {
        directory: join(directory, 'again'),
        members,
        wallMs: Date.now(),
      })
      expect(revision).toBeGreaterThan(issued)
      const own = { id: 'n1', token: 'third' }
      const apart = { directory: join(directory, 'apart'), members, own, after: revision }
      expect((await restoreStore(file, apart)).revision).toBeGreaterThan(revision)
    })
  })

  test('is made although its revision is compacted before the last key is read', async () => {
    await inDirectory(async (directory) => {
      const { store, cluster } = await startStore(directory, ['n1'], { readKeysMax: 2 })
      for (let at = 0; at < 8; at++) await store.put(`k${at}`, `好${'é'.repeat(600_000)}`)
      const parts = store.try.parts.bind(store.try)
      vi.spyOn(store.try, 'parts').mockImplementation(async function* (range) {
        for await (const part of parts(range)) {
          yield part
          await store.put('later', '')
          await store.try.compact(10)
        }
      })
      const file = join(directory, 'backup')
      await saveBackup(store.try, cluster, file)
      const saved: KeyValue[] = []
      await readBackup(file, storeFormat, (item) => item.type === 'key' && saved.push(item.kv))
      expect(saved).toEqual(await keysOf(store))
    })
  })

  test('nodes that restore it apart form one cluster, unless their token or members differ', async () => {
    await inDirectory(async (directory) => {
      const file = join(directory, 'backup')
      const old = await startStore(join(directory, 'old'), ['n1'])
      await old.store.put('a', '中\r\n')
      await saveBackup(old.store.try, old.cluster, file)
      // As Notepad saves it.
      await writeFile(file, `\uFEFF${(await readFile(file, 'utf8')).replaceAll('\n', '\r\n')}`)
      const restore = (folder: string, id: string, token: string, among = members) =>
        restoreStore(file, {
          directory: join(directory, folder, id),
          members: among,
          own: { id, token },
        })
      await restore('new', 'n1', 'one')
      await restore('new', 'n2', 'one', members.toReversed())
      await restore('again', 'n2', 'two')
      await restore('fewer', 'n2', 'one', ['n1', 'n2'])
      await expect(restore('new', 'n4', 'one')).rejects.toThrow(/n4 is not among/)

      const clusterIds = ['new/n1', 'new/n2', 'again/n2', 'fewer/n2'].map(async (disk) => {
        await using log = await RecordLog.open(join(directory, disk))
        return (log.saved.snapshot as SavedSnapshot).configuration.founding
      })
      const [first, ...others] = await Promise.all(clusterIds)
      expect(others.map((one) => one === first)).toEqual([true, false, false])
      const { store } = await startStore(join(directory, 'new'), ['n1', 'n2'])
      expect(await keysOf(store)).toMatchObject([{ key: 'a', value: '中\r\n' }])
    })
  })

  test('is refused when one byte differs, or the end is missing', { timeout: 60_000 }, async () => {
    await inDirectory(async (directory) => {
      const file = join(directory, 'backup')
      const { store, cluster } = await startStore(join(directory, 'old'), ['n1'])
      for (const key of ['a', 'b']) await store.put(key, 'value')
      await saveBackup(store.try, cluster, file)
      const bytes = await readFile(file)
      const at = bytes.indexOf('value":"value') + 'value":"v'.length
      const odd: readonly (readonly [Buffer, RegExp])[] = [
        [
          Buffer.concat([bytes.subarray(0, at), Buffer.from('u'), bytes.subarray(at + 1)]),
          /checksum/,
        ],
        [bytes.subarray(0, bytes.indexOf('{"type":"end"')), /last line is missing/],
        [bytes.subarray(0, at), /line 2 is not JSON/],
        [Buffer.concat([bytes, bytes]), /not in its place/],
        [Buffer.from('{"type":"backup","version":2}\n'), /this version can read/],
        [Buffer.from('{"type":"tree-backup"}\n'), /lockstep zk snapshot/],
        [Buffer.from('null\n'), /this version can read/],
        [Buffer.alloc(0), /last line is missing/],
      ]
      for (const [content, reason] of odd) {
        await writeFile(file, content)
        await expect(
          restoreStore(file, { directory: join(directory, 'new'), members }),
        ).rejects.toThrow(reason)
      }
      expect((await readdir(directory)).toSorted()).toEqual(['backup', 'old'])
    })
  })
})

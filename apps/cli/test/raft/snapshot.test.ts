import { readdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { connectClient, startNode } from '@lockstep/host'
import {
  everyKey,
  type KeyValue,
  replicatedStore,
  type StoreClient as Store,
  StoreClient,
  type StoreOptions,
  storeShapes,
} from '@lockstep/raft'
import { inDirectory } from '@lockstep/servers'
import { afterEach, describe, expect, test } from 'vitest'
import { readBackup } from '../../src/raft/snapshot/backup-file.ts'
import { restoreBackup } from '../../src/raft/snapshot/restore.ts'
import { saveBackup } from '../../src/raft/snapshot/save.ts'

const closing: (() => Promise<void>)[] = []
afterEach(async () => {
  for (const close of closing.splice(0).toReversed()) await close()
})

/** Starts a cluster on the disks in a directory, and connects to it. */
async function startStore(
  directory: string,
  ids: readonly string[],
  options: Partial<StoreOptions> = {},
): Promise<{ readonly store: Store; readonly stop: () => Promise<void> }> {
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
  return { store: new StoreClient(port, { nodes: ids, timeoutMs: 20_000 }), stop }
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
      const { store, stop } = await startStore(join(directory, 'old'), ['n1'], {
        answerBytesMax: 500,
      })
      await store.grant(60_000, { id: 7 })
      await store.put('leased', '\u2028 中 \n', { lease: 7 })
      for (let i = 0; i < 30; i++) await store.put(`k${i}`, String(i))
      await store.delete('k3')
      const saving = saveBackup(store.try, 'c', file)
      const during = Array.from({ length: 20 }, (_, i) => store.put(`k${i}`, 'later'))
      await Promise.all([saving, ...during])
      const summary = await readBackup(file)
      expect(summary).toMatchObject({ version: 1, cluster: 'c', keys: 30, leases: 1 })
      const saved = await keysOf(store, summary.revision)
      await stop()

      const fresh = join(directory, 'new')
      const restored = await restoreBackup(file, fresh, 3)
      expect(restored).toMatchObject({ backup: summary })
      await expect(restoreBackup(file, fresh, 3)).rejects.toThrow(/something in .* already/)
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
    })
  })

  test('is refused when one byte differs, or the end is missing', { timeout: 60_000 }, async () => {
    await inDirectory(async (directory) => {
      const file = join(directory, 'backup')
      const { store } = await startStore(join(directory, 'old'), ['n1'])
      for (const key of ['a', 'b']) await store.put(key, 'value')
      await saveBackup(store.try, 'c', file)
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
        [Buffer.alloc(0), /last line is missing/],
      ]
      for (const [content, reason] of odd) {
        await writeFile(file, content)
        await expect(restoreBackup(file, join(directory, 'new'), 1)).rejects.toThrow(reason)
      }
      expect((await readdir(directory)).toSorted()).toEqual(['backup', 'old'])
    })
  })
})

import { connectControl, HostError } from '@lockstep/host'
import {
  everyKey,
  type KeyValue,
  type RangeResult,
  type StoreOutcome,
  type TryStoreClient,
} from '@lockstep/raft'
import { BackupError } from '../../backup/backup-error.ts'
import { writeBackup } from '../../backup/backup-file.ts'
import type { RunningCluster } from '../../terminal/running-cluster.ts'
import { storeFormat, type StoreHead, type StoreItem } from './format.ts'

/** How many leases are queried concurrently. */
const leasesAtOnce = 64
/** The restored TTL of a lease that expired during the backup. */
const endedTtlMs = 1

class CompactedError extends BackupError {}

/** A page of keys at one revision. */
type Page = Pick<RangeResult, 'revision' | 'kvs'>
type Nodes = Pick<RunningCluster, 'name' | 'urls' | 'secret' | 'tls'>

/**
 * Saves all keys of one revision, and the leases, into a file. Nodes of every release serve them as a range.
 * If that revision is compacted meanwhile, a node streams a pinned snapshot instead.
 */
export async function saveBackup(store: TryStoreClient, nodes: Nodes, path: string): Promise<void> {
  const save = (pages: AsyncIterable<Page>): Promise<void> =>
    writeBackup(path, storeFormat, linesOf(store, nodes.name, pages))
  try {
    await save(rangePages(store))
  } catch (error) {
    if (!(error instanceof CompactedError)) throw error
    await save(snapshotPages(store, nodes))
  }
}

async function* rangePages(store: TryStoreClient): AsyncGenerator<Page> {
  for await (const part of store.parts(everyKey)) yield valueOf(part)
}

/** The state of the first node that has every write which was acknowledged before. */
async function* snapshotPages(store: TryStoreClient, nodes: Nodes): AsyncGenerator<Page> {
  const { name, urls, secret, tls } = nodes
  const newest = valueOf(await store.range(everyKey, { countOnly: true })).revision
  const reasons: string[] = []
  for (const [id, url] of Object.entries(urls)) {
    let revision: number | undefined
    try {
      await using control = await connectControl(url, name, secret, { tls })
      for await (const part of control.backup()) {
        if (revision === undefined && (part as number) < newest) break
        const kvs = revision === undefined ? [] : [part as KeyValue]
        revision ??= part as number
        yield { revision, kvs }
      }
      if (revision !== undefined) return
      reasons.push(`${id} lags behind`)
    } catch (error) {
      if (!(error instanceof HostError)) throw error
      reasons.push(`${id}: ${error.message}`)
      if (revision !== undefined) break
    }
  }
  throw new BackupError(
    `There is no backup: its revision was compacted meanwhile, and no node sent its state (${reasons.join('; ')}).`,
  )
}

async function* linesOf(
  store: TryStoreClient,
  cluster: string,
  pages: AsyncIterable<Page>,
): AsyncGenerator<StoreHead | StoreItem> {
  const leases = new Set<number>()
  let hasHead = false
  for await (const { revision, kvs } of pages) {
    if (!hasHead) {
      yield { type: 'backup', version: 1, cluster, revision, savedAt: new Date().toISOString() }
      hasHead = true
    }
    for (const kv of kvs) {
      yield { type: 'key', kv }
      if (kv.lease !== 0) leases.add(kv.lease)
    }
  }
  for (const id of valueOf(await store.leases())) leases.add(id)
  const ids = [...leases]
  for (let begin = 0; begin < ids.length; begin += leasesAtOnce) {
    const lookups = ids.slice(begin, begin + leasesAtOnce).map(async (id): Promise<StoreItem> => {
      const { grantedMs } = valueOf(await store.timeToLive(id))
      return { type: 'lease', id, ttlMs: grantedMs || endedTtlMs }
    })
    yield* await Promise.all(lookups)
  }
}

function valueOf<Value>(outcome: StoreOutcome<Value>): Value {
  if (outcome.type === 'ok') return outcome.value
  const isCompacted = outcome.type === 'failed' && outcome.code === 'compacted'
  throw new (isCompacted ? CompactedError : BackupError)(`There is no backup: ${outcome.text}.`)
}

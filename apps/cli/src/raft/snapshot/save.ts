import { everyKey, type TryStoreClient, type StoreOutcome } from '@lockstep/raft'
import { BackupWriter } from './backup-file.ts'

/** How often a backup is begun again because its revision was compacted meanwhile. */
const attemptsMax = 3
/** How many leases are asked for at a time. */
const leasesAtOnce = 64
/** A lease that ended while the backup was made lives so long after a restore. */
const endedTtlMs = 1

/** Why a backup could not be made. */
export class SaveError extends Error {}

/** Saves all keys of one revision, and the leases, into a file. */
export async function saveBackup(
  store: TryStoreClient,
  cluster: string,
  path: string,
): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    const failure = await tryToSave(store, cluster, path)
    if (failure === undefined) return
    if (failure.type === 'failed' && failure.code === 'compacted' && attempt < attemptsMax) continue
    throw new SaveError(`There is no backup: ${failure.text}.`)
  }
}

type Failure = Exclude<StoreOutcome<never>, { readonly type: 'ok' }>

/** Returns the failure that ended the work, if there was one. */
async function tryToSave(
  store: TryStoreClient,
  cluster: string,
  path: string,
): Promise<Failure | undefined> {
  let writer: BackupWriter | undefined
  let isDone = false
  try {
    const leases = new Set<number>()
    for await (const part of store.parts(everyKey)) {
      if (part.type !== 'ok') return part
      const { revision, kvs } = part.value
      const savedAt = new Date().toISOString()
      writer ??= await BackupWriter.create(path, { cluster, revision, savedAt })
      for (const kv of kvs) {
        await writer.key(kv)
        if (kv.lease !== 0) leases.add(kv.lease)
      }
    }
    const others = await store.leases()
    if (others.type !== 'ok') return others
    for (const id of others.value) leases.add(id)
    const failure = await saveLeases(store, [...leases], writer as BackupWriter)
    if (failure !== undefined) return failure
    await writer?.finish()
    isDone = true
    return undefined
  } finally {
    if (!isDone) await writer?.discard()
  }
}

async function saveLeases(
  store: TryStoreClient,
  ids: readonly number[],
  writer: BackupWriter,
): Promise<Failure | undefined> {
  for (let begin = 0; begin < ids.length; begin += leasesAtOnce) {
    const some = ids.slice(begin, begin + leasesAtOnce)
    const answers = await Promise.all(some.map((id) => store.timeToLive(id)))
    for (const [index, answer] of answers.entries()) {
      if (answer.type !== 'ok') return answer
      await writer.lease(some[index] as number, answer.value.grantedMs || endedTtlMs)
    }
  }
  return undefined
}

import { randomBytes } from 'node:crypto'
import { existsSync } from 'node:fs'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { SagaStore } from '@lockstep/tx'
import { isStoreId, storeIdLength } from '../core/saga-id.ts'
import { openRecords } from './records.ts'

/**
 * Opens a log of sagas in a directory, which is created if it does not exist. The directory must survive a
 * restart: it holds each saga's progress.
 *
 * Only one process can use it. Rejects with a `HostError` if it cannot be used.
 */
export async function openSagaStore(directory: string): Promise<SagaStore & AsyncDisposable> {
  const store: SagaStore & AsyncDisposable = await openRecords(directory)
  try {
    return { ...store, id: await idIn(directory) }
  } catch (error) {
    await store.close()
    throw error
  }
}

/** If a crash loses the file, the fences of earlier sagas are kept, which is safe. */
async function idIn(directory: string): Promise<string> {
  const path = join(directory, 'store-id')
  const stored = existsSync(path) ? (await readFile(path, 'utf8')).trim() : ''
  if (isStoreId(stored)) return stored
  const id = randomBytes(storeIdLength / 2).toString('hex')
  await writeFile(path, id, { flush: true })
  return id
}

import type { SagaStore } from '@lockstep/tx'
import { openRecords } from './records.ts'

/**
 * Opens a log of sagas in a directory, which is created if it does not exist. The directory must
 * survive a restart: it knows how far each saga is.
 *
 * Only one process can use it. Rejects with a `HostError` if it cannot be used.
 */
export function openSagaStore(directory: string): Promise<SagaStore & AsyncDisposable> {
  return openRecords(directory)
}

import { type DecisionLog, RecordedDecisions } from '@lockstep/tx'
import { openRecords } from './records.ts'

/**
 * Opens a decision log in a directory, which is created if it does not exist. Transactions that
 * decide at the same time share one sync of the disk.
 *
 * The directory must survive a restart: it knows which half of a transaction still has to commit.
 * Only one process can use it. Rejects with a `HostError` if it cannot be used.
 */
export async function openFileLog(directory: string): Promise<DecisionLog & AsyncDisposable> {
  return new RecordedDecisions(await openRecords(directory))
}

import { randomBytes } from 'node:crypto'
import { RecordLog } from '@lockstep/host/wal'
import type { RecordStore } from '@lockstep/tx'

/** Opens the write-ahead log in a directory as a record store. */
export async function openRecords<One, All>(
  directory: string,
): Promise<RecordStore<One, All> & AsyncDisposable> {
  const log = await RecordLog.open(directory)
  let closing: Promise<void> | undefined
  const close = (): Promise<void> => (closing ??= log.close())
  return {
    saved: log.saved,
    newLife: () => randomBytes(6).toString('hex'),
    append: (record) => log.append(record),
    compact: (snapshot) => log.compact(snapshot),
    close,
    [Symbol.asyncDispose]: close,
  }
}

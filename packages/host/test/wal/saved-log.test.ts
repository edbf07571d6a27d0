import { readdir } from 'node:fs/promises'
import { expect, test, vi } from 'vitest'
import { RecordLog } from '../../src/wal/index.ts'
import { WriteAheadLog } from '../../src/wal/log.ts'
import { started } from '../cluster.ts'
import { temporaryDirectory } from '../temporary.ts'
import { CrashFiles } from './crash-files.ts'

const records = Array.from({ length: 12 }, (_, at) => `${at}`.padEnd(3000, '好'))

function open(files: CrashFiles) {
  const ignore = (): void => undefined
  const options = { segmentBytes: 4096, bytesMax: Infinity, onSynced: ignore, onFailed: ignore }
  return WriteAheadLog.open(files, options)
}

/** A directory with one record in each segment. */
async function filled(): Promise<string> {
  const directory = await temporaryDirectory()
  await using log = await RecordLog.open(directory, { segmentBytes: 4096 })
  for (const record of records) await log.append(record)
  return directory
}

test('a stream reads a segment only when it reaches it, and nothing is loaded after it', async () => {
  const files = new CrashFiles(() => 0)
  for (const record of records) {
    const { log } = await open(files)
    log.append(record)
    await log.close()
  }
  const { saved, preserve, log } = await open(files)
  const read = vi.spyOn(files, 'readSync')
  const seen: unknown[] = []
  for (const entry of saved.stream?.() ?? []) expect(seen.push(entry)).toBe(read.mock.calls.length)
  expect(seen).toEqual(records)
  preserve()
  expect(read).toHaveBeenCalledTimes(records.length)
  expect({ ...saved }).not.toHaveProperty('stream')
  await log.close()
})

test('a process that does not stream can read its entries after a snapshot has replaced them', async () => {
  const directory = await filled()
  let entries = (): readonly unknown[] => []
  const node = await started(
    'n1',
    (context) => ({
      start(saved) {
        entries = () => saved.entries
        context.compact('all', records.length)
      },
      receive() {},
      timeout() {},
      view: () => null,
    }),
    { directory },
  )
  expect(await node.reclaim?.()).toBe(true)
  expect(await readdir(directory)).not.toContain('0000000001.log')
  expect(entries()).toEqual(records)
})

test('so can the owner of a record log', async () => {
  const directory = await filled()
  await using log = await RecordLog.open(directory)
  log.compact('all')
  await expect.poll(() => readdir(directory), { timeout: 30_000 }).not.toContain('0000000001.log')
  expect(log.saved.entries).toEqual(records)
})

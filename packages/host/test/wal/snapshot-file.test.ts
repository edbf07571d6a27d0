import { afterEach, expect, test, vi } from 'vitest'
import { checksum } from '../../src/wal/checksum.ts'
import { inBackground, type Pace, writeSnapshotFile } from '../../src/wal/snapshot-file.ts'
import { CrashFiles } from './crash-files.ts'

afterEach(() => vi.restoreAllMocks())

/**
 * Writes a snapshot of two slices. Each reading of the clock is `msPerLook` later than the last.
 */
async function pausesAt(msPerLook: number, isBehind = false): Promise<readonly number[]> {
  let now = 0
  vi.spyOn(performance, 'now').mockImplementation(() => (now += msPerLook))
  const files = new CrashFiles(() => 0)
  const took: number[] = []
  const pause: Pace['pause'] = (ms) => {
    took.push(ms)
    return Promise.resolve()
  }
  const options = {
    isNeeded: () => true,
    pace: { pause, isBehind: () => isBehind },
    reserve: () => undefined,
  }
  const snapshot = ['a', 'b'].map((letter) => letter.repeat(40_000))
  const content = await writeSnapshotFile(files, 'snapshot', snapshot, options)
  const written = await files.read('snapshot')
  expect(content).toEqual({ bytes: written.length, checksum: checksum(written) })
  expect(written.length).toBeGreaterThan(80_000)
  return took
}

test('a snapshot is encoded slice by slice, and other work runs between the slices', async () => {
  expect(await pausesAt(0)).toHaveLength(1)
})

test('other work runs after each part of a slow slice', async () => {
  expect(await pausesAt(5)).toHaveLength(5)
})

test('a snapshot that is behind does not sleep', async () => {
  expect(await pausesAt(5, true)).toEqual([])
})

test('a snapshot is behind before the log has grown by a quarter of it', () => {
  const mebibyte = 1 << 20
  expect(inBackground(() => 25 * mebibyte).isBehind(100 * mebibyte)).toBe(true)
  expect(inBackground(() => 10 * mebibyte).isBehind(100 * mebibyte)).toBe(false)
  expect(inBackground(() => 1000).isBehind(0)).toBe(false)
})

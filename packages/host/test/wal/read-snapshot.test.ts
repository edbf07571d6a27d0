import { describe, expect, test } from 'vitest'
import { plain } from '../../src/codec.ts'
import { checksum } from '../../src/wal/checksum.ts'
import { readSnapshotFile } from '../../src/wal/read-snapshot.ts'
import { encodeInSlices } from '../../src/wal/slices.ts'
import { CrashFiles } from './crash-files.ts'

/** Larger than two of the chunks in which a file is read. */
const snapshot = { values: ['a', 'é', '好'].map((letter) => letter.repeat(500_000)) }

describe.each([
  ['in slices', Buffer.concat([...encodeInSlices(snapshot, 1000)])],
  ['from before format 7', Buffer.from(plain.encode(snapshot))],
])('a snapshot file %s', (_, content) => {
  async function read(bytes: Uint8Array) {
    const files = new CrashFiles(() => 0)
    await files.write('snapshot', [bytes])
    return readSnapshotFile(files, 'snapshot', {
      bytes: content.length,
      checksum: checksum(content),
    })
  }

  test('is read whole', async () => {
    expect(await read(content)).toEqual({ snapshot, bytes: content.length })
  })

  test('is refused without its last byte', async () => {
    const refusal = { code: 'wal-corrupt', offset: content.length - 1 }
    await expect(read(content.subarray(0, -1))).rejects.toMatchObject(refusal)
  })

  test('is refused with a flipped bit, and the error claims no offset that it does not know', async () => {
    const flipped = content.map((byte, at) => (at === 1_500_000 ? byte ^ 1 : byte))
    const refusal = { code: 'wal-corrupt', message: expect.not.stringContaining('at byte') }
    await expect(read(flipped)).rejects.toMatchObject(refusal)
  })
})

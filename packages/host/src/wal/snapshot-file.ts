import type { Milliseconds } from '@lockstep/process'
import { notPlain } from '../host-error.ts'
import { updateChecksum } from './checksum.ts'
import type { Files } from './files.ts'
import { encodeInSlices } from './slices.ts'
import type { SnapshotContent } from './snapshot.ts'

/**
 * The bytes of a snapshot to encode in one turn. This takes at most a millisecond, once the code is
 * compiled.
 */
const sliceBytes = 64 * 1024
/**
 * A longer slice ends early. The first slices of a node take longer, because their code is not
 * compiled yet.
 */
const sliceMs: Milliseconds = 4
/** The bytes to write at a time. Every write is a sync, and the log needs the same disk. */
const writeBytes = 1 << 20
/** A background snapshot sleeps after each slice, for this multiple of the slice's duration. */
const throttleFactor = 3

/** Waits between two slices. `took` is the duration of the last slice. */
export type Pause = (took: Milliseconds) => Promise<void>

/** Yields to the event loop. */
export const nextTurn: Pause = () => new Promise((resolve) => setImmediate(resolve))

/** Leaves most of the time to other work. */
export const throttle: Pause = (took) =>
  new Promise((resolve) => setTimeout(resolve, Math.ceil(throttleFactor * took)))
export interface SnapshotFileOptions {
  /** Returns false once a newer snapshot has superseded this one. */
  readonly isNeeded: () => boolean
  readonly pause: Pause
  /** Throws if this many bytes would exceed the disk quota. */
  readonly reserve: (bytes: number) => void
}

/**
 * Writes a snapshot to its own file, one slice at a time.
 *
 * Between two slices the node does its other work, so a large snapshot does not block it. The function
 * returns early when `isNeeded` returns false.
 */
export async function writeSnapshotFile(
  files: Files,
  name: string,
  snapshot: unknown,
  { isNeeded, pause, reserve }: SnapshotFileOptions,
): Promise<SnapshotContent> {
  await files.write(name, [])
  const file = await files.open(name)
  const content = { bytes: 0, checksum: 0 }
  try {
    let parts: Uint8Array[] = []
    let size = 0
    let slice = 0
    let startedAt = performance.now()
    const flush = async (): Promise<void> => {
      reserve(content.bytes + size)
      await file.write(parts, content.bytes)
      content.bytes += size
      parts = []
      size = 0
    }
    for (const part of slicesOf(snapshot)) {
      const isFull = slice > 0 && slice + part.length > sliceBytes
      if (isFull || performance.now() - startedAt > sliceMs) {
        slice = 0
        await pause(performance.now() - startedAt)
        if (size >= writeBytes) await flush()
        startedAt = performance.now()
      }
      if (!isNeeded()) return content
      content.checksum = updateChecksum(content.checksum, part)
      parts.push(part)
      size += part.length
      slice += part.length
    }
    await flush()
    return content
  } finally {
    await file.close()
  }
}

function* slicesOf(snapshot: unknown): Generator<Uint8Array> {
  try {
    yield* encodeInSlices(snapshot, sliceBytes)
  } catch (error) {
    throw notPlain(error)
  }
}

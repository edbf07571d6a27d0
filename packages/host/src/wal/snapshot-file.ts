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

/**
 * A background snapshot is behind unless it has written this many bytes for each that the log has grown by
 * since it began. A large state gets a snapshot when the log has a quarter of its size, so below 4 the log would
 * outgrow the snapshots.
 */
const bytesPerLoggedByte = 8
/** A snapshot may lag by this much, so that a small one never hurries. */
const lagBytesMax = 8 << 20
/** The length of a slice while a snapshot is behind. */
const hurriedSliceMs: Milliseconds = 20

/** How a snapshot shares the time with the other work of its node. */
export interface Pace {
  /** Whether a snapshot that has encoded this many bytes must hurry. */
  isBehind(bytes: number): boolean
  /** Waits between two slices, unless the snapshot is behind. `took` is the duration of the last slice. */
  pause(took: Milliseconds): Promise<void>
}

const nextTurn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve))

/** Only yields to the event loop. */
export const inForeground: Pace = { isBehind: () => false, pause: nextTurn }

/** Leaves most of the time to other work, as long as the log grows slowly. */
export function inBackground(loggedBytes: () => number): Pace {
  return {
    isBehind: (bytes) => bytes + lagBytesMax < bytesPerLoggedByte * loggedBytes(),
    pause: (took) =>
      new Promise((resolve) => setTimeout(resolve, Math.ceil(throttleFactor * took))),
  }
}

export interface SnapshotFileOptions {
  /** Returns false once a newer snapshot has superseded this one. */
  readonly isNeeded: () => boolean
  readonly pace: Pace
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
  { isNeeded, pace, reserve }: SnapshotFileOptions,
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
      const isBehind = pace.isBehind(content.bytes + size)
      const isFull = !isBehind && slice > 0 && slice + part.length > sliceBytes
      if (isFull || performance.now() - startedAt > (isBehind ? hurriedSliceMs : sliceMs)) {
        slice = 0
        await (isBehind ? nextTurn() : pace.pause(performance.now() - startedAt))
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

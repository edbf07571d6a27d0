import { checksum } from './checksum.ts'
import type { SyncedFile } from './files.ts'
import type { IsIntact } from './frame.ts'
import type { SnapshotMarker } from './snapshot.ts'

/** The decisions that durability depends on. Tests break one at a time, to prove that they detect it. */
export interface WalRules {
  /** Returns whether the bytes are those that were written. */
  readonly isIntact: IsIntact
  /**
   * Chooses the snapshot file to use. The correct choice is the file that the newest marker names,
   * not any file that exists.
   */
  chooseSnapshot(
    newestMarker: SnapshotMarker | undefined,
    present: readonly string[],
  ): string | undefined
  /** Writes the frame. Resolves when the frame may be reported as durable. */
  makeDurable(file: SyncedFile, parts: readonly Uint8Array[], at: number): Promise<void>
}

/** The correct rules. */
export const walRules: WalRules = {
  isIntact: (written, header, payload) => written === checksum(header, payload),
  chooseSnapshot: (newestMarker) => newestMarker?.file,
  makeDurable: (file, parts, at) => file.write(parts, at),
}

import * as v from 'valibot'

/**
 * The record in the log that commits a snapshot.
 *
 * The file is complete and has its name, both durable, before the marker is written. So a file without a
 * marker is left over from a crash.
 */
export interface SnapshotMarker {
  readonly file: string
  /** The length of the file. */
  readonly bytes: number
  /** The CRC-32C of the file. */
  readonly checksum: number
  /** The log is still needed from this position on. */
  readonly keepFrom: number
}

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0))
export const SnapshotMarkerSchema: v.GenericSchema<SnapshotMarker> = v.object({
  file: v.string(),
  bytes: count,
  checksum: count,
  keepFrom: count,
})

/** The part of a marker that describes the content of the file. */
export type SnapshotContent = Pick<SnapshotMarker, 'bytes' | 'checksum'>

/**
 * Returns the name of a snapshot: the incarnation that saved it, and its number within that
 * incarnation. Names sort by age.
 */
export function snapshotName(incarnation: number, ordinal: number): string {
  return `${incarnation.toString().padStart(10, '0')}-${ordinal.toString().padStart(10, '0')}.snapshot`
}

export function isSnapshotName(name: string): boolean {
  return /^\d{10}-\d{10}\.snapshot$/.test(name)
}

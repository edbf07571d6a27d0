import type { LayoutOptions } from '../snowflake/layout.ts'
import type { IdLabConfig } from './config.ts'

/**
 * 2026-01-01, when the clocks of a simulated run begin. So the time in an id is the time that the page
 * shows for the run.
 */
export const epochMs = 1_767_225_600_000

/** The layout of the Snowflake ids of a run. */
export function layoutOf({ turnBits, workerBits, sequenceBits }: IdLabConfig): LayoutOptions {
  return { epochMs, turnBits, workerBits, sequenceBits }
}

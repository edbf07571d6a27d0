/**
 * The decisions of Leaf's segments as pure functions. The thresholds and durations are those of
 * Leaf.
 */
import type { Milliseconds } from '@lockstep/process'
import type { Segment } from './segment-store.ts'

/**
 * A segment that lasts for a shorter time was too small. One that lasts for twice as long was too
 * large.
 */
export const segmentLastsMs: Milliseconds = 15 * 60_000
/** A step is not doubled beyond this. */
export const stepMax = 1_000_000

/** Statistics of earlier loads, which determine the next step. */
export interface LoadHistory {
  /** The number of loads so far. */
  readonly loads: number
  /** The number of ids that the last load asked for. */
  readonly step: number
  /** The step last read from the store, which is the minimum size of a load. */
  readonly leastStep: number
  /** The time since the last load. */
  readonly sinceMs: Milliseconds
}

/** The decisions that a flaw can replace. `leaf` implements Leaf's. */
export interface SegmentRules {
  /** Returns whether the current segment has another id. */
  hasId(left: number): boolean
  /** Returns whether to switch to the next segment now. */
  mustSwitch(left: number, isNextReady: boolean): boolean
  /** Returns the segment that is ready after the switch to `switchedTo`. */
  readyAfter(switchedTo: Segment): Segment | undefined
  /**
   * The next segment is loaded when the current one has fewer ids than this. `size` is the size of
   * the current segment.
   */
  loadsBelow(size: number): number
  /** Returns how many ids to ask for, or `undefined` for the step of the store. */
  nextStep(history: LoadHistory): number | undefined
}

/** The rules of Leaf (`SegmentIDGenImpl`). */
export const leaf: SegmentRules = {
  hasId: (left) => left > 0,
  mustSwitch: (left) => left === 0,
  readyAfter: () => undefined,
  // That is, once a tenth has been used.
  loadsBelow: (size) => 0.9 * size,
  nextStep: ({ loads, step, leastStep, sinceMs }) => {
    // The first two segments are loaded one right after the other, so the time between them says
    // nothing.
    if (loads < 2) return undefined
    return Math.max(leastStep, adapted(step, sinceMs, leastStep))
  },
}

function adapted(step: number, sinceMs: Milliseconds, leastStep: number): number {
  if (sinceMs < segmentLastsMs) return 2 * step > stepMax ? step : 2 * step
  if (sinceMs < 2 * segmentLastsMs) return step
  const half = Math.floor(step / 2)
  return half >= leastStep ? half : step
}

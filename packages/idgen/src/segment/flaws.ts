import type { SegmentRules } from './rules.ts'

/** A named, deliberate bug in one rule. */
export interface SegmentFlaw {
  readonly name: string
  /** One sentence that says what is wrong. */
  readonly text: string
  readonly breaks: Partial<SegmentRules>
}

/** One flaw for each rule. They prove that the checkers and the properties can fail. */
export const segmentFlaws: readonly SegmentFlaw[] = [
  {
    name: 'one-id-too-many',
    text: 'Issues one id beyond the end of a segment, which belongs to another generator.',
    breaks: { hasId: (left) => left >= 0, mustSwitch: (left) => left < 0 },
  },
  {
    name: 'switched-early',
    text: 'Switches to the next segment as soon as it is loaded, and loses the rest of the current one.',
    breaks: { mustSwitch: (left, isNextReady) => left === 0 || isNextReady },
  },
  {
    name: 'segment-used-twice',
    text: 'Keeps the current segment as the next one, and uses it a second time.',
    breaks: { readyAfter: (switchedTo) => switchedTo },
  },
  {
    name: 'threshold-ignored',
    text: 'Loads the next segment only when no ids are left, so that callers wait at every switch.',
    breaks: { loadsBelow: () => 0 },
  },
  {
    name: 'step-never-adapted',
    text: 'Always asks for the same number of ids, even if they are used quickly.',
    breaks: { nextStep: () => undefined },
  },
]

import { type SnowflakeRules, sound } from './rules.ts'

/** A named, deliberate bug in one rule. */
export interface SnowflakeFlaw {
  readonly name: string
  /** One sentence that says what is wrong, and which product did it, if known. */
  readonly text: string
  readonly breaks: Partial<SnowflakeRules>
}

/** One flaw for each rule. They prove that the checkers and the properties can fail. */
export const snowflakeFlaws: readonly SnowflakeFlaw[] = [
  {
    name: 'no-last-timestamp',
    text: 'Does not remember the last tick. When the sequence runs out, the same tick starts again.',
    breaks: {
      standing: (clockTick, lastTick) => {
        const position = sound.standing(clockTick, lastTick)
        return position === 'same' ? 'later' : position
      },
    },
  },
  {
    name: 'rollback-ignored',
    text: 'Follows a clock that goes back, and starts the sequence again.',
    breaks: {
      standing: (clockTick, lastTick) => (clockTick === lastTick ? 'same' : 'later'),
    },
  },
  {
    name: 'sequence-unbounded',
    text: 'Goes on counting when the sequence runs out, and changes the bits of the worker id.',
    breaks: { sequenceEnd: (sequenceBits) => 2 ** (sequenceBits + 1) - 1 },
  },
  {
    name: 'sequence-reset-early',
    text: 'Resets the sequence before it refuses a clock that is behind, like the first Snowflake.',
    breaks: { sequenceAfterRefusal: () => -1 },
  },
  {
    name: 'turn-reused',
    text: 'Takes the next turn even if its value was already used for this tick.',
    breaks: { isTurnFree: () => true },
  },
  {
    name: 'borrow-unbounded',
    text: 'Borrows ids from the future without a limit, so that their times are wrong.',
    breaks: { mayBorrow: () => true },
  },
  {
    name: 'mark-ignored',
    text: 'Starts at the time of the clock and ignores the mark from before the restart.',
    breaks: { lastTickOf: () => -1 },
  },
  {
    name: 'mark-not-awaited',
    text: 'Gives ids above the mark while a later mark is still being saved.',
    breaks: { isBelowMark: () => true },
  },
  {
    name: 'lease-not-fenced',
    text: 'Goes on making ids when its worker id may belong to another generator.',
    breaks: { isHeld: () => true },
  },
]

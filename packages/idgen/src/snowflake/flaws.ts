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
    text: 'Does not remember the last timestamp. When the sequence overflows, it reuses that timestamp.',
    breaks: {
      standing: (clockTick, lastTick) => {
        const position = sound.standing(clockTick, lastTick)
        return position === 'same' ? 'later' : position
      },
    },
  },
  {
    name: 'rollback-ignored',
    text: 'Ignores a clock rollback, and resets the sequence.',
    breaks: {
      standing: (clockTick, lastTick) => (clockTick === lastTick ? 'same' : 'later'),
    },
  },
  {
    name: 'sequence-unbounded',
    text: 'Lets the sequence overflow into the bits of the worker id.',
    breaks: { sequenceEnd: (sequenceBits) => 2 ** (sequenceBits + 1) - 1 },
  },
  {
    name: 'sequence-reset-early',
    text: 'Resets the sequence before it refuses a clock that is behind, like the first Snowflake.',
    breaks: { sequenceAfterRefusal: () => -1 },
  },
  {
    name: 'turn-reused',
    text: 'Takes the next clock sequence (turn) even if its value was already used for this tick.',
    breaks: { isTurnFree: () => true },
  },
  {
    name: 'borrow-unbounded',
    text: 'Borrows ids from the future without a limit, so that their timestamps are wrong.',
    breaks: { mayBorrow: () => true },
  },
  {
    name: 'mark-ignored',
    text: 'Starts from the clock after a restart, and ignores the high-water mark.',
    breaks: { lastTickOf: () => -1 },
  },
  {
    name: 'mark-not-awaited',
    text: 'Issues ids above the high-water mark while a later mark is still being saved.',
    breaks: { isBelowMark: () => true },
  },
  {
    name: 'lease-not-fenced',
    text: 'Keeps issuing ids when its worker id may belong to another generator.',
    breaks: { isHeld: () => true },
  },
]

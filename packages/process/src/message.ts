/**
 * A protocol message: immutable plain data with a tag.
 *
 * The simulator passes messages by reference, and the live host encodes them. So a message holds no
 * class instances and no functions. A message must not change after it was sent.
 */
export interface Message {
  readonly type: string
}

/** The maximum nesting depth of a message. Runtimes reject deeper ones, which could overflow a reader's stack. */
export const messageLevelsMax = 128

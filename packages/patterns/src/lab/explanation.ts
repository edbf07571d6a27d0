/** Characters of a line with one colour. `to` is not included. */
export type CodeToken = readonly [
  from: number,
  to: number,
  kind: 'keyword' | 'type' | 'string' | 'constant' | 'comment',
]

/** A line of a source file. */
export interface CodeLine {
  /** Counted from 1, in the file. */
  readonly number: number
  readonly text: string
  /** Whether the line has a comment and no code. */
  readonly isComment: boolean
  readonly tokens: readonly CodeToken[]
}

/** The declarations of one source file that belong to an experiment. */
export interface SourceExcerpt {
  /** The path from the root of the repository. */
  readonly path: string
  /** The lines of each declaration, with its doc comment. */
  readonly parts: readonly (readonly CodeLine[])[]
}

/** A line of code that was busy during a call. */
export interface CodePlace {
  /** The path of the source file. */
  readonly path: string
  readonly line: number
}

/**
 * The words and the code of a traced experiment.
 *
 * The generator of the documents makes it from the sources, so no text and no code exists twice.
 */
export interface Explanation {
  /** One sentence. */
  readonly intent: string
  readonly whenNot: string
  /** Where Lockstep has the pattern, or why it does without. */
  readonly inLockstep: string
  /** The page of the module, as a path from the folder of the API pages. */
  readonly apiPage: string
  /** The function `run` of the experiment comes first, without its tracing. */
  readonly sources: readonly SourceExcerpt[]
  /**
   * For each step of the diagram, the lines on the stack at the beginning of its call. There is at
   * most one line of each source. The first one makes the call.
   */
  readonly steps: readonly (readonly CodePlace[])[]
}

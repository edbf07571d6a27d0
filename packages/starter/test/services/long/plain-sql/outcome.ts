/** What a case has left behind, in a form that does not depend on the client. */

/** The rows of a read, or the count of a write. */
export type StepResult = readonly string[] | number

export interface MethodOutcome {
  readonly results: StepResult[]
  /** `committed`, `rolled back`, `refused`, or the server's code for a failed statement. */
  end: string
}

export interface Outcome {
  readonly methods: readonly MethodOutcome[]
  readonly rows: readonly string[]
}

export const linesOf = (rows: readonly object[]) =>
  rows.map((row) =>
    Object.values(row)
      .map((value) => (value instanceof Date ? value.toISOString() : String(value)))
      .join('|'),
  )

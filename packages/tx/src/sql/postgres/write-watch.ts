/** Learns from the answers of `pg` that a transaction has written. */
export class WriteWatch {
  #hasWritten = false

  /** Whether a statement has said that it changed rows. Other statements may have changed rows too. */
  get hasWritten(): boolean {
    return this.#hasWritten
  }

  /** Looks at the answer to a statement of the program, and returns the answer. */
  readonly observe = <Answer>(answer: Answer): Answer => {
    const { command = '', rowCount = 0 } = answer as {
      readonly command?: string
      readonly rowCount?: number
    }
    this.#hasWritten ||= rowCount > 0 && ['INSERT', 'UPDATE', 'DELETE'].includes(command)
    return answer
  }
}

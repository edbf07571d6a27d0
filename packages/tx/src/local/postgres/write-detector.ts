/** Detects from `pg` results that a transaction has written. */
export class WriteDetector {
  #hasWritten = false

  /** Whether a statement has said that it changed rows. Other statements may have changed rows too. */
  get hasWritten(): boolean {
    return this.#hasWritten
  }

  /** Inspects the result of an application's statement, and returns it. */
  readonly observe = <Result>(result: Result): Result => {
    const { command = '', rowCount = 0 } = result as {
      readonly command?: string
      readonly rowCount?: number
    }
    this.#hasWritten ||= rowCount > 0 && ['INSERT', 'UPDATE', 'DELETE'].includes(command)
    return result
  }
}

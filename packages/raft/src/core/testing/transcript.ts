/**
 * The events of a run, one line for each, for people to read and for tests to compare. The actions
 * of the test and the arriving messages begin at the left margin. Their consequences are indented.
 */
export class Transcript {
  #lines: (string | (() => string))[] = []

  /** Records a line. Pass a function to build an expensive line lazily. */
  note(line: string | (() => string)): void {
    this.#lines.push(line)
  }

  /** All that was written since the last `take`. */
  get text(): string {
    return this.#lines.map((line) => (typeof line === 'string' ? line : line())).join('\n')
  }

  /** Returns the text, and clears it. */
  take(): string {
    const { text } = this
    this.#lines = []
    return text
  }
}

/** Writes plain data on one line. An entry of the log becomes `index/term command`. */
export function lineOf(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(lineOf).join(', ')}]`
  if (typeof value !== 'object' || value === null) return String(value)
  const { type, ...fields } = value as Readonly<Record<string, unknown>>
  if (type === 'entry') {
    return `${String(fields['index'])}/${String(fields['term'])} ${lineOf(fields['command'])}`
  }
  const given = Object.entries(fields).filter(
    // The limits in the first entry of a cluster are the same in nearly every script.
    ([name, field]) => field !== undefined && !(type === 'configure' && name === 'limits'),
  )
  const parts = given.map(([name, field]) => `${name}=${lineOf(field)}`)
  return typeof type === 'string' ? [type, ...parts].join(' ') : `{${parts.join(' ')}}`
}

import { printable } from '../printable.ts'

const keptMax = 100
const shownMax = 12

/** The first line of an error in Java, Go, Python, JavaScript, Rust or Ruby, or of its compiler. */
const headline =
  /^\S+:\d+(:\d+)?: |^Exception in thread|^(panic|fatal error): |^[\w.$]*(Error|Exception)\b|panicked at/
/** A file and a line, as stack traces have them. */
const frame = /([\w-]+\.(?:java|kt|scala|go|py|[cm]?[jt]s|rs|rb))(?::|", line )(\d+)/
/** Frames of the runtimes and of libraries. */
const libraryFrame = /java\.base\/|jdk\.|node:|node_modules|\/runtime\/|\/pkg\/mod\/|\/lib\/python/

/** The last lines of a program's stderr. They often say why it ended. */
export class StderrTail {
  readonly #lines: string[] = []

  push(line: string): void {
    if (line.trim() !== '' && this.#lines.push(line) > keptMax) this.#lines.shift()
  }

  get shown(): readonly string[] {
    return this.#lines.slice(-shownMax).map((line) => printable(line))
  }

  /** The error with its source location, or else the last line. */
  get reason(): string | undefined {
    const lines = this.#lines
    const at = lines.findIndex((line) => headline.test(line))
    const reason = lines.at(at)
    if (reason === undefined || at < 0 || frame.test(reason)) return reason && printable(reason)
    // Python prints the innermost frame before the error, and other languages print it after the error.
    const near = [...lines.slice(at + 1), ...lines.slice(0, at).toReversed()]
    const [, file, line] = frame.exec(near.find(isOwnFrame) ?? '') ?? []
    return printable(reason) + (file === undefined ? '' : ` (${file}:${line})`)
  }
}

function isOwnFrame(line: string): boolean {
  return frame.test(line) && !libraryFrame.test(line)
}

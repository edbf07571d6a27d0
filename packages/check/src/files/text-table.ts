/** Jepsen's `history.txt` has one event in each line: process, type, function, value and error, separated by tabs. */
import { shortened } from '../columns/value.ts'
import type { EventReader } from './event-reader.ts'
import { HistoryFileError, checkLength } from './history-file-error.ts'

const columns = /^\s*(\d+|:[\w-]+)\s+(:[\w-]+)\s+([^\s[\]{}()";]+)\s+([^\t]+)/

/** Detects such a table by its start. EDN and JSON begin with a collection, a tag or a comment. */
export function isTable(start: string): boolean {
  return /^\s*[\d:]/.test(start)
}

/** Converts each line to an EDN map, and feeds it to the parser. */
export class TableReader {
  readonly #reader: EventReader
  readonly #lineLengthMax: number
  #rest = ''

  constructor(reader: EventReader, lineLengthMax: number) {
    this.#reader = reader
    this.#lineLengthMax = lineLengthMax
  }

  /** @throws `HistoryFileError` at the first error. */
  push(chunk: string): void {
    const lines = chunk.split('\n')
    lines[0] = this.#rest + lines[0]
    this.#rest = lines.pop()!
    for (const line of lines) this.#parseLine(line)
    checkLength(this.#rest.length, this.#lineLengthMax, 'an event', this.#reader.line)
  }

  end(): void {
    this.#parseLine(this.#rest)
    this.#reader.end()
  }

  #parseLine(text: string): void {
    const reader = this.#reader
    const { line } = reader
    if (text.trim() === '') return reader.push('\n')
    // The nemesis writes any text as its value.
    if (/^\s*:nemesis\s/.test(text)) return reader.push('{:process :nemesis :type :info}\n')
    const [, process, type, f, value] = columns.exec(text) ?? []
    if (value === undefined) {
      const found = JSON.stringify(shortened(text))
      throw new HistoryFileError(
        'syntax',
        line,
        `expected a map, or the columns process, type, function and value, but found ${found}`,
      )
    }
    // Further words would become fields of the event.
    if (/^[^[({#"\s]\S*\s+\S/.test(value))
      throw new HistoryFileError('syntax', line, 'the value has several words. Put it in quotes')
    reader.push(`{:process ${process} :type ${type} :f ${f} :value ${value}}\n`)
    if (!reader.isBetweenEvents)
      throw new HistoryFileError('syntax', line, 'the value is not closed')
  }
}

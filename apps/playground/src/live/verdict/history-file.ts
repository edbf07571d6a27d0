/**
 * The saved history of a live run, as JSON Lines: a header, and then one `HistoryEvent` in each line. The header
 * names the lab, and the checks that give the run's verdict.
 */
import type { History } from '@lockstep/process'
import { refusal } from '@lockstep/process/internal'
import type { HistoryPart, HistoryText } from '../../session/live-verdict-protocol.ts'
import type { Check } from './check.ts'

export interface HistoryHeader {
  readonly lockstep: 'history'
  readonly v: 1
  readonly lab: string
  readonly checks: readonly Check[]
}

/** In characters. Chinese text takes three times as many bytes, and a live socket may queue 2 MiB. */
const partLength = 256 * 1024
/** `lockstep judge` reads no more. */
export const fileLengthMax: number = 512 * 1024 * 1024

/** Hands out the file of a growing history in parts, which all belong to one snapshot. */
export class HistoryFile {
  #lines: readonly unknown[] = []
  #snapshot = 0
  #length = 0

  /** Takes a snapshot in place of the last one, and returns its start. */
  begin(lab: string, checks: readonly Check[], history: History): HistoryPart {
    const header: HistoryHeader = { lockstep: 'history', v: 1, lab, checks }
    this.#lines = [header, ...history.slice(0, checks.at(-1)?.events)]
    this.#length = 0
    return { snapshot: ++this.#snapshot, line: 0 }
  }

  /** Throws a `Refusal`. */
  read({ snapshot, line }: HistoryPart): Pick<HistoryText, 'text' | 'next'> {
    if (snapshot !== this.#snapshot)
      throw refusal('overtaken.history', 'Another page has begun to save the history. Try again.')
    let [text, next] = ['', line]
    while (next < this.#lines.length && text.length < partLength)
      text += `${JSON.stringify(this.#lines[next++])}\n`
    this.#length += text.length
    if (this.#length > fileLengthMax) {
      throw refusal('too-long.history', 'The history has more than {n} MiB, too much for a file.', {
        n: fileLengthMax >> 20,
      })
    }
    return { text, ...(next < this.#lines.length && { next: { snapshot, line: next } }) }
  }
}

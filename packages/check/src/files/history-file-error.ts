import { LockstepError } from '@lockstep/process/async'

/** `syntax`: neither EDN nor JSON. `too-large`: beyond `fileLimits`. `bad-event`: not an event of this history. */
export type HistoryFileCode = 'syntax' | 'too-large' | 'bad-event'

/** Thrown for a file that is not a valid history. It was not checked. */
export class HistoryFileError extends LockstepError<HistoryFileCode> {
  override readonly name = 'HistoryFileError'
  /** The line of the error, from 1. */
  readonly line: number

  constructor(code: HistoryFileCode, line: number, text: string) {
    super(code, `line ${line}: ${text}`, { kind: 'invalid' })
    this.line = line
  }
}

/** The size limits of a history file. */
export interface FileLimits {
  /** How many collections may be open at once. */
  readonly depthMax: number
  /** The characters of one string, number or keyword. */
  readonly tokenLengthMax: number
  readonly eventLengthMax: number
  readonly fileLengthMax: number
  readonly eventsMax: number
}

/** A larger history would not fit into the default heap of Node. */
export const fileLimits: FileLimits = {
  depthMax: 100,
  tokenLengthMax: 1 << 20,
  eventLengthMax: 16 << 20,
  fileLengthMax: 512 << 20,
  eventsMax: 4_000_000,
}

/** @throws `HistoryFileError` if `length` exceeds the limit. */
export function checkLength(length: number, lengthMax: number, what: string, line: number): void {
  if (length <= lengthMax) return
  const text = `${what} has more than ${lengthMax.toLocaleString('en-US')} characters`
  throw new HistoryFileError('too-large', line, text)
}

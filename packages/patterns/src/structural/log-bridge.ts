/**
 * Bridge, for logs: a log chooses the records, and a sink chooses their destination.
 *
 * ```text
 *   caller ──▶ LevelLog ────┐            ┌──▶ RecentSink
 *              BlackBoxLog ─┴──▶ Sink ◀──┼─── lineSink
 *                                        └──▶ fanOut ──▶ Sink, Sink, …
 * ```
 *
 * A `LevelLog` writes the records at or above a level. A `BlackBoxLog` buffers its records and writes them
 * only before an error. So a run without errors writes no lines, and a failed run shows its last steps. Sinks
 * keep records, turn them into lines, or pass them to several other sinks.
 *
 * When not to use it: for a simple line on the console, and for records that must survive a crash. Records
 * that a log still keeps are lost with the process.
 *
 * Lockstep has the idea in `packages/host/src/tracer.ts`: a node reports its events, and any number of
 * observers may listen.
 */
import { checkBound } from '../bound.ts'

const levels = ['debug', 'info', 'warn', 'error'] as const

/** The severity of a record, from least to most severe. */
export type Level = (typeof levels)[number]

/** Plain values of a record, by name. */
export type Fields = Readonly<Record<string, string | number | boolean | null>>

/** One event with its time and level. */
export interface LogRecord {
  /** In the unit of the log's clock. */
  readonly at: number
  readonly level: Level
  readonly text: string
  readonly fields: Fields
}

/** The implementation side of the bridge: receives records in order. */
export interface Sink {
  write(record: LogRecord): void
}

/** The abstraction side of the bridge, which applications call. */
export interface Log {
  log(level: Level, text: string, fields?: Fields): void
}

/** The sink and the clock of a log. */
export interface LogOptions {
  readonly sink: Sink
  readonly clock: () => number
}

/**
 * A log that writes the records of one level and above.
 *
 * @example
 * ```ts
 * import { LevelLog, RecentSink } from '@lockstep/patterns/structural/log-bridge'
 *
 * const sink = new RecentSink(10)
 * const log = new LevelLog('warn', { sink, clock: () => 0 })
 * log.log('info', 'a heartbeat')
 * log.log('error', 'no quorum', { alive: 1 })
 * if (sink.records.length !== 1 || sink.records[0]?.fields['alive'] !== 1)
 *   throw new Error('only the error was written')
 * ```
 */
export class LevelLog implements Log {
  readonly #threshold: number
  readonly #options: LogOptions

  constructor(threshold: Level, options: LogOptions) {
    this.#threshold = levels.indexOf(threshold)
    this.#options = options
  }

  log(level: Level, text: string, fields: Fields = {}): void {
    if (levels.indexOf(level) < this.#threshold) return
    this.#options.sink.write({ at: this.#options.clock(), level, text, fields })
  }
}

/**
 * A log that keeps the last `keptMax` records, and writes them before the next error.
 *
 * After an error it starts to keep records again. Throws `RangeError` if `keptMax` is below 1.
 *
 * @example
 * ```ts
 * import { BlackBoxLog, RecentSink } from '@lockstep/patterns/structural/log-bridge'
 *
 * const sink = new RecentSink(10)
 * const log = new BlackBoxLog(2, { sink, clock: () => 0 })
 * for (const text of ['a', 'b', 'c']) log.log('info', text)
 * if (sink.records.length > 0) throw new Error('nothing has failed yet')
 * log.log('error', 'd')
 * if (sink.records.map(({ text }) => text).join() !== 'b,c,d')
 *   throw new Error('the last two records come first')
 * ```
 */
export class BlackBoxLog implements Log {
  readonly #keptMax: number
  readonly #options: LogOptions
  #buffer: LogRecord[] = []

  constructor(keptMax: number, options: LogOptions) {
    checkBound('keptMax', keptMax, 1)
    this.#keptMax = keptMax
    this.#options = options
  }

  log(level: Level, text: string, fields: Fields = {}): void {
    const record = { at: this.#options.clock(), level, text, fields }
    if (level === 'error') {
      const buffered = this.#buffer
      this.#buffer = []
      for (const each of [...buffered, record]) this.#options.sink.write(each)
      return
    }
    this.#buffer.push(record)
    if (this.#buffer.length > this.#keptMax) this.#buffer.shift()
  }
}

/**
 * A sink that keeps the last `sizeMax` records.
 *
 * Throws `RangeError` if `sizeMax` is below 1.
 *
 * @example
 * ```ts
 * import { RecentSink } from '@lockstep/patterns/structural/log-bridge'
 *
 * const sink = new RecentSink(1)
 * sink.write({ at: 0, level: 'info', text: 'a', fields: {} })
 * sink.write({ at: 1, level: 'info', text: 'b', fields: {} })
 * if (sink.records.map(({ text }) => text).join() !== 'b')
 *   throw new Error('only the last record is kept')
 * ```
 */
export class RecentSink implements Sink {
  readonly #sizeMax: number
  readonly #records: LogRecord[] = []

  constructor(sizeMax: number) {
    checkBound('sizeMax', sizeMax, 1)
    this.#sizeMax = sizeMax
  }

  /** The kept records, oldest first. */
  get records(): readonly LogRecord[] {
    return this.#records
  }

  write(record: LogRecord): void {
    this.#records.push(record)
    if (this.#records.length > this.#sizeMax) this.#records.shift()
  }
}

/**
 * A sink that writes each record as one line of JSON.
 *
 * Fields are an object of their own, so a field cannot pass for the time, the level or the text.
 *
 * @example
 * ```ts
 * import { lineSink } from '@lockstep/patterns/structural/log-bridge'
 *
 * const lines: string[] = []
 * const sink = lineSink((line) => lines.push(line))
 * sink.write({ at: 1, level: 'info', text: 'two\nlines', fields: { n: 1 } })
 * if (lines.join() !== '{"at":1,"level":"info","text":"two\\nlines","fields":{"n":1}}')
 *   throw new Error(lines.join())
 * ```
 */
export function lineSink(write: (line: string) => void): Sink {
  return {
    write: ({ at, level, text, fields }) => write(JSON.stringify({ at, level, text, fields })),
  }
}

/**
 * A sink that passes each record to several sinks. If one throws, the others still get the record.
 *
 * Throws the error of the sink, or an `AggregateError` if several sinks threw.
 *
 * @example
 * ```ts
 * import { fanOut, RecentSink } from '@lockstep/patterns/structural/log-bridge'
 *
 * const [near, far] = [new RecentSink(5), new RecentSink(5)]
 * fanOut(near, far).write({ at: 0, level: 'info', text: 'a', fields: {} })
 * if (near.records.length + far.records.length !== 2) throw new Error('each sink gets the record')
 * ```
 */
export function fanOut(...sinks: readonly Sink[]): Sink {
  return {
    write: (record) => {
      const errors: unknown[] = []
      for (const sink of sinks) {
        try {
          sink.write(record)
        } catch (error) {
          errors.push(error)
        }
      }
      if (errors.length === 1) throw errors[0]
      if (errors.length > 1) throw new AggregateError(errors, `${errors.length} sinks failed`)
    },
  }
}

/** @alias @deprecated Use `fanOut`. */
export const fannedOut: typeof fanOut = fanOut

import { clipped } from '@lockstep/process/internal'

/** The log levels, from least to most severe. */
export const logLevels = ['debug', 'info', 'warn', 'error'] as const

/** One of `logLevels`. */
export type LogLevel = (typeof logLevels)[number]

/** The structured fields of a log line. */
export type Facts = Readonly<Record<string, unknown>>

const fieldLengthMax = 200

/**
 * Formats an event as one line: time, level, node, message, and `key=value` fields. Values may be untrusted,
 * so anything but a plain word is quoted and can neither break the line nor forge a field.
 *
 * Common logging libraries write JSON, which needs a pretty-printer. These lines are readable as they are.
 */
export function logLine(
  at: Date,
  level: LogLevel,
  node: string,
  text: string,
  facts: Facts,
): string {
  const fields = Object.entries(facts).flatMap(([key, value]) =>
    value === undefined ? [] : [`${key}=${formatField(value)}`],
  )
  return [at.toISOString(), level.toUpperCase().padEnd(5), node, text, ...fields].join(' ')
}

function formatField(value: unknown): string {
  const text =
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? JSON.stringify(value)
      : String(value)
  const short = clipped(text, fieldLengthMax)
  return /^[\w.,:/@+-]+$/.test(short) ? short : JSON.stringify(short)
}

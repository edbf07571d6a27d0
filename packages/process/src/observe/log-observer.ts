import { LockstepError, messageOf } from '../async/errors.ts'
import { option } from '../async/option-rules.ts'
import { checkOptions } from '../async/options.ts'
import { clipped } from '../format.ts'
import { platform } from '../platform.ts'
import type { ObservedEvent, Observer } from './observer.ts'

/** The methods that `console`, pino and winston have in common. */
export interface Logger {
  info(line: string): unknown
  warn(line: string): unknown
  error(line: string): unknown
}

const valueLengthMax = 1_000
/** The length of the chain of causes that a line follows. */
const causesMax = 4

/**
 * An observer that logs one line for each event, except for those of the level `debug`. The fields follow the
 * event's name as `key=value`, and a value is quoted unless it is one word.
 *
 * @throws {InvalidOptionError} if the logger lacks a method.
 * @example
 * const observer = logObserver()
 * // lockstep tx rolled-back transaction=lockstep/shop/3f9a/17 durationMs=12 error="SoldOut: no tea is left"
 */
export function logObserver(logger: Logger = platform.console): Observer {
  checkOptions({ logger }, { logger: option.having('info', 'warn', 'error') })
  return {
    // The result is returned, so that the library notices a logger that rejects.
    onEvent: (event) => (event.level === 'debug' ? undefined : logger[event.level](lineOf(event))),
  }
}

function lineOf(event: ObservedEvent): string {
  const { library, name, level: _, error, ...fields } = event
  const pairs = Object.entries({ ...fields, ...(error !== undefined && fieldsOf(error)) })
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => `${quoted(key)}=${quoted(value)}`)
  return ['lockstep', quoted(library), quoted(name), ...pairs].join(' ')
}

function fieldsOf(error: unknown): Readonly<Record<string, unknown>> {
  const { code } = Object(error) as { readonly code?: unknown }
  return {
    kind: error instanceof LockstepError ? error.kind : undefined,
    code: typeof code === 'string' ? code : undefined,
    error: storyOf(error),
  }
}

/** An error with its causes, as far as its own message does not tell them. */
function storyOf(error: unknown): string {
  if (!(error instanceof Error)) return messageOf(error)
  let story = `${error.name}: ${messageOf(error)}`
  let { cause } = error
  for (let depth = 0; depth < causesMax && cause !== undefined; depth++) {
    if (!story.includes(messageOf(cause))) story += `, caused by: ${messageOf(cause)}`
    cause = cause instanceof Error ? cause.cause : undefined
  }
  return story
}

/** No text can end the line, add a field, or control a terminal. */
function quoted(value: unknown): string {
  if (typeof value === 'number') return String(Math.round(value))
  const text = clipped(messageOf(value), valueLengthMax)
  if (/^[\w./:-]+$/.test(text)) return text
  return JSON.stringify(text).replace(
    /[\u007f-\u009f\u2028-\u202e\u2066-\u2069]/g,
    (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
}

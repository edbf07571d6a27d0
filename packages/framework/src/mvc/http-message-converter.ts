import { exactJsonOf, parseExactJson } from '@lockstep/process/internal'
import { negotiate } from '@lockstep/patterns/behavioral/content-negotiation'
import { Token } from '../ioc/index.ts'
import { type AnswerBody, isStreamed, type WebAnswer } from './web-answer.ts'
import { ResponseStatusError } from './response-status-error.ts'

/** Turns values into bodies of one media type, and back. */
export interface HttpMessageConverter {
  /** Such as `application/json`. */
  readonly mediaType: string
  canWrite(value: unknown): boolean
  write(value: unknown): AnswerBody
  /** Reads the body of a request. Throws if it is malformed. */
  readonly read?: (text: string) => unknown
}

/** The token by which a dispatcher finds the converters. Custom ones come before the defaults. */
export const HttpMessageConverter: Token<HttpMessageConverter> = new Token('HttpMessageConverter')

const isBinary = (value: unknown): boolean => value instanceof Uint8Array || isStreamed(value)

/** Real clients write `q=.2`, and name UTF-8 for types that have no charset. RFC 9110 allows neither. */
function normalizeAccept(accept: string): string {
  if (!accept.includes(';')) return accept
  return accept.replaceAll(/\bq=\./gi, 'q=0.').replaceAll(/; ?charset="?utf-?8"?/gi, '')
}

/** Clients send the same few `Accept` headers again and again, and parsing one costs more than routing. */
const negotiationCache = new Map<string, number>()
const cacheSizeMax = 100

/** The index of the offer that a client prefers, or -1. */
function indexOfBest(accept: string, offers: readonly string[]): number {
  const key = `${offers.join()}\n${accept}`
  let index = negotiationCache.get(key)
  if (index === undefined) {
    index = offers.indexOf(negotiate(normalizeAccept(accept), offers) ?? '')
    if (negotiationCache.size === cacheSizeMax) negotiationCache.clear()
    negotiationCache.set(key, index)
  }
  return index
}

/** Strings, bytes, server-sent events and JSON, in this order. */
export const defaultConverters: readonly HttpMessageConverter[] = [
  {
    mediaType: 'text/plain; charset=utf-8',
    canWrite: (value) => typeof value === 'string',
    write: (value) => value as string,
    read: (text) => text,
  },
  {
    mediaType: 'application/octet-stream',
    canWrite: isBinary,
    write: (value) => value as AnswerBody,
  },
  {
    mediaType: 'text/event-stream',
    canWrite: isStreamed,
    write: (value) => value as AnswerBody,
  },
  {
    mediaType: 'application/json',
    canWrite: (value) => !isBinary(value),
    write: exactJsonOf,
    read: parseExactJson,
  },
]

/**
 * Serializes a value in the media type that the client prefers. `undefined` becomes an empty body.
 *
 * @throws {ResponseStatusError} 406 if the client accepts none.
 */
export function serialize(
  value: unknown,
  accept: string | undefined,
  converters: readonly HttpMessageConverter[],
): Pick<WebAnswer, 'headers' | 'body'> {
  if (value === undefined) return { headers: {} }
  const writers = converters.filter((converter) => converter.canWrite(value))
  const chosen = writers[accept === undefined ? 0 : indexOfBest(accept, offersOf(writers))]
  if (chosen === undefined) {
    throw new ResponseStatusError(406, `the response can be ${offersOf(writers).join(' or ')}`)
  }
  const headers = {
    'content-type': chosen.mediaType,
    ...(writers.length > 1 && { vary: 'Accept' }),
  }
  return { headers, body: chosen.write(value) }
}

/**
 * Writes a value as the type that its handler has named. A string is JSON already, and is not quoted again.
 * An unknown type uses the first converter that can write the value.
 */
export function serializeAs(
  value: unknown,
  type: string,
  converters: readonly HttpMessageConverter[],
): Pick<WebAnswer, 'headers' | 'body'> {
  if (value === undefined) return { headers: {} }
  const writers = converters.filter((converter) => converter.canWrite(value))
  const writerOf = (wanted: string): HttpMessageConverter | undefined =>
    writers.find(({ mediaType }) => essenceOf(mediaType) === wanted)
  const named =
    writerOf(essenceOf(type)) ?? writerOf(essenceOf(type).replace(/\/.+\+json$/, '/json'))
  const isBody = typeof value === 'string' || isBinary(value)
  if (isBody && named !== undefined && defaultConverters.includes(named)) {
    return { headers: {}, body: value as AnswerBody }
  }
  return serialize(value, undefined, named === undefined ? writers.slice(0, 1) : [named])
}

/** A media type without its parameters. */
function essenceOf(type: string): string {
  return type.replace(/;.*/s, '').trim().toLowerCase()
}

function offersOf(converters: readonly HttpMessageConverter[]): readonly string[] {
  return converters.map(({ mediaType }) => mediaType)
}

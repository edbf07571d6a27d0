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

/** By this type a dispatcher finds the converters. Those of the program come before the usual ones. */
export const HttpMessageConverter: Token<HttpMessageConverter> = new Token('HttpMessageConverter')

const isBinary = (value: unknown): boolean => value instanceof Uint8Array || isStreamed(value)

/** Texts, bytes and JSON, in this order. */
export const usualConverters: readonly HttpMessageConverter[] = [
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
    mediaType: 'application/json',
    canWrite: (value) => !isBinary(value),
    write: (value) => JSON.stringify(value) ?? 'null',
    read: (text) => JSON.parse(text) as unknown,
  },
]

/**
 * Writes a value in the form that the client prefers. Nothing becomes an empty body.
 *
 * @throws {ResponseStatusError} 406 if the client accepts no form.
 */
export function written(
  value: unknown,
  accept: string | undefined,
  converters: readonly HttpMessageConverter[],
): Pick<WebAnswer, 'headers' | 'body'> {
  if (value === undefined) return { headers: {} }
  const able = converters.filter((converter) => converter.canWrite(value))
  const offers = able.map(({ mediaType }) => mediaType)
  const chosen = able[offers.indexOf(negotiate(accept, offers) ?? '')]
  if (chosen !== undefined) {
    return { headers: { 'content-type': chosen.mediaType }, body: chosen.write(value) }
  }
  throw new ResponseStatusError(406, `the answer can be ${offers.join(' or ')}`)
}

/** The results that a handler can return besides a plain value, which becomes the body. */

import { type GivenHeaders, type Head, mergeHeads } from './headers.ts'

/**
 * A body with its status and headers. A `content-type` header chooses the converter. Otherwise `Accept` does, and
 * the response has `Vary: Accept`. A bigint in JSON becomes a string.
 */
export class ResponseEntity {
  readonly status: number
  readonly body: unknown
  /** A repeated header is joined into one value. Extra values of `set-cookie` are in `cookies`. */
  readonly headers: Readonly<Record<string, string>>
  readonly cookies: readonly string[]

  /** Give a list for a header that is repeated, such as `set-cookie`. */
  constructor(status: number, body?: unknown, headers: GivenHeaders = {}) {
    const head: Head = Object.values(headers).some(Array.isArray)
      ? mergeHeads({ headers })
      : { headers: headers as Head['headers'] }
    this.status = status
    this.body = body
    this.headers = head.headers
    this.cookies = head.cookies ?? []
  }
}

/** Redirects the client. Non-ASCII characters are percent-encoded, because headers are ASCII. */
export function redirect(
  location: string,
  status: 301 | 302 | 303 | 307 | 308 = 302,
): ResponseEntity {
  return new ResponseEntity(status, undefined, {
    location: location.replaceAll(/[^!-~]+/g, encodeURI),
  })
}

/** A view name and its model. An interceptor may change the model. */
export class ModelAndView {
  readonly viewName: string
  readonly model: Record<string, unknown>
  readonly status: number

  constructor(viewName: string, model: Readonly<Record<string, unknown>> = {}, status = 200) {
    this.viewName = viewName
    this.model = { ...model }
    this.status = status
  }
}

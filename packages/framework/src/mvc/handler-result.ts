/** What a handler can return besides a plain value, which becomes the body. */

import { type GivenHeaders, type Head, joinedHead } from './headers.ts'

/** A body with its status and headers. */
export class ResponseEntity {
  readonly status: number
  readonly body: unknown
  /** As they were given. A list is joined, or for `set-cookie` is in `cookies`. */
  readonly headers: Readonly<Record<string, string>>
  readonly cookies: readonly string[]

  /** Give a list for a header that is repeated, such as `set-cookie`. */
  constructor(status: number, body?: unknown, headers: GivenHeaders = {}) {
    const head: Head = Object.values(headers).some(Array.isArray)
      ? joinedHead({ headers })
      : { headers: headers as Head['headers'] }
    this.status = status
    this.body = body
    this.headers = head.headers
    this.cookies = head.cookies ?? []
  }
}

/** Sends the client to another address. A header has only ASCII, so other characters become escapes. */
export function redirect(
  location: string,
  status: 301 | 302 | 303 | 307 | 308 = 302,
): ResponseEntity {
  return new ResponseEntity(status, undefined, {
    location: location.replaceAll(/[^!-~]+/g, encodeURI),
  })
}

/** The name of a view, and what it shows. An interceptor may change the model. */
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

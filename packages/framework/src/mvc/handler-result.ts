/** What a handler can return besides a plain value, which becomes the body. */

/** A body with its status and headers. */
export class ResponseEntity {
  readonly status: number
  readonly body: unknown
  readonly headers: Readonly<Record<string, string>>

  constructor(status: number, body?: unknown, headers: Readonly<Record<string, string>> = {}) {
    this.status = status
    this.body = body
    this.headers = headers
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

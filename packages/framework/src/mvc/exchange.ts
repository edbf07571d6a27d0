import type { HttpMessageConverter } from './http-message-converter.ts'
import { ResponseStatusError } from './response-status-error.ts'
import type { WebRequest } from './web-request.ts'

/** The state of one request while it is dispatched. */
export class Exchange {
  readonly request: WebRequest
  /** The variables of the path pattern that matches. */
  pathVariables: Readonly<Record<string, string>> = {}
  /** Headers to add to the response, whichever component produces it. */
  readonly headers: Record<string, string> = {}
  /** Values of `set-cookie` for the response. Add to this list, so that no cookie replaces another. */
  readonly cookies: string[] = []
  /** Request attributes, shared by interceptors and handlers. */
  readonly attributes: Map<string, unknown> = new Map()
  readonly #converters: readonly HttpMessageConverter[]

  constructor(request: WebRequest, converters: readonly HttpMessageConverter[]) {
    this.request = request
    this.#converters = converters
  }

  /**
   * Reads the body by its content type.
   *
   * @throws {ResponseStatusError} 415 if no converter can read this type, and 400 if the body is malformed.
   */
  async readBody(): Promise<unknown> {
    const type = (this.request.headers['content-type'] ?? '').split(';', 1)[0]?.trim().toLowerCase()
    const readerOf = (wanted: string | undefined): HttpMessageConverter | undefined =>
      this.#converters.find(
        ({ mediaType, read }) => read !== undefined && mediaType.split(';', 1)[0] === wanted,
      )
    const converter = readerOf(type) ?? readerOf(type?.replace(/\/.+\+json$/, '/json'))
    if (converter?.read === undefined) {
      const known = this.#converters.filter(({ read }) => read !== undefined)
      const text = `the body must be ${known.map(({ mediaType }) => mediaType).join(' or ')}`
      throw new ResponseStatusError(415, text)
    }
    const text = await this.request.text()
    try {
      return converter.read(text)
    } catch (cause) {
      throw new ResponseStatusError(400, `the body is not ${converter.mediaType}`, { cause })
    }
  }
}

/** An HTTP request, such as one of `node:http`, Express, Fastify, `fetch` or our framework. */
export interface IncomingRequest {
  readonly headers:
    | Readonly<Record<string, string | readonly string[] | undefined>>
    | (Iterable<[string, string]> & { get(name: string): string | null })
}

/** The response interface that a service needs. Its headers must not have been sent yet. */
export interface OutgoingResponse {
  setHeader(name: string, value: string): unknown
}

type FetchHeaders = Extract<IncomingRequest['headers'], Iterable<unknown>>

function isFetchHeaders(headers: IncomingRequest['headers']): headers is FetchHeaders {
  return typeof headers['get'] === 'function'
}

/** `name` must be lowercase. */
export function headerOf({ headers }: IncomingRequest, name: string): string | undefined {
  return (isFetchHeaders(headers) ? headers.get(name) : headers[name]?.toString()) ?? undefined
}

export function allHeadersOf({ headers }: IncomingRequest): object {
  return isFetchHeaders(headers) ? Object.fromEntries(headers) : headers
}

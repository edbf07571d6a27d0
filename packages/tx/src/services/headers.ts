/** What a service needs of a request. Those of `node:http`, Express, Fastify, `fetch` and our framework fit. */
export interface IncomingRequest {
  readonly headers:
    | Readonly<Record<string, string | readonly string[] | undefined>>
    | (Iterable<[string, string]> & { get(name: string): string | null })
}

/** What a service needs of a response, whose head must not have been sent yet. */
export interface OutgoingResponse {
  setHeader(name: string, value: string): unknown
}

type Fetched = Extract<IncomingRequest['headers'], Iterable<unknown>>

function isFetched(headers: IncomingRequest['headers']): headers is Fetched {
  return typeof headers['get'] === 'function'
}

/** `name` has small letters. */
export function headerOf({ headers }: IncomingRequest, name: string): string | undefined {
  return (isFetched(headers) ? headers.get(name) : headers[name]?.toString()) ?? undefined
}

export function allHeadersOf({ headers }: IncomingRequest): object {
  return isFetched(headers) ? Object.fromEntries(headers) : headers
}

/** A response body. The chunks of an iterable are streamed. */
export type AnswerBody = string | Uint8Array | AsyncIterable<string | Uint8Array>

/** An HTTP response, independent of the server. */
export interface WebAnswer {
  readonly status: number
  readonly headers: Readonly<Record<string, string>>
  /** Further values of `set-cookie`, before the one in `headers`. Each needs a header line of its own. */
  readonly cookies?: readonly string[]
  readonly body?: AnswerBody
}

/** The members by which Node streams, web streams and iterators can be closed without being read. */
export interface StreamedBody extends AsyncIterable<unknown> {
  on?(event: 'error', listener: (error: unknown) => void): unknown
  destroy?(): unknown
  readonly locked?: boolean
  cancel?(): Promise<unknown>
  return?(): Promise<unknown>
}

export function isStreamed(value: unknown): value is StreamedBody {
  return typeof value === 'object' && value !== null && Symbol.asyncIterator in value
}

/** What a body can be made of. The parts of an iterable are sent as they come. */
export type AnswerBody = string | Uint8Array | AsyncIterable<string | Uint8Array>

/** An answer as a server sends it. */
export interface WebAnswer {
  readonly status: number
  readonly headers: Readonly<Record<string, string>>
  /** Further values of `set-cookie`, before the one in `headers`. Each needs a header line of its own. */
  readonly cookies?: readonly string[]
  readonly body?: AnswerBody
}

/** What streams of Node, streams of the web and iterators offer to those who do not read them. */
export interface StreamedBody extends AsyncIterable<unknown> {
  on?(event: 'error', listener: (error: unknown) => void): unknown
  destroy?(): unknown
  readonly locked?: boolean
  cancel?(): Promise<unknown>
  return?(): Promise<unknown>
}

/** Whether the parts of a value are sent as they come. */
export function isStreamed(value: unknown): value is StreamedBody {
  return typeof value === 'object' && value !== null && Symbol.asyncIterator in value
}

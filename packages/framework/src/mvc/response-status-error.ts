import { type ErrorKind, LockstepError } from '@lockstep/process/async'

const kinds: Readonly<Record<number, ErrorKind>> = {
  404: 'not-found',
  408: 'timeout',
  409: 'conflict',
  429: 'exhausted',
  504: 'timeout',
}

/** Fails a request with an HTTP status. The client sees the message. The `code` is `response-status`. */
export class ResponseStatusError extends LockstepError {
  override readonly name = 'ResponseStatusError'
  readonly status: number
  /** Headers of the response, such as `allow`. */
  readonly headers: Readonly<Record<string, string>>

  constructor(
    status: number,
    message: string,
    { headers = {}, cause }: { headers?: Readonly<Record<string, string>>; cause?: unknown } = {},
  ) {
    const kind = kinds[status] ?? (status < 500 ? 'invalid' : 'unavailable')
    super('response-status', message, { kind, cause })
    this.status = status
    this.headers = headers
  }
}

/**
 * Coalesces concurrent calls into one request. A caller that arrives while a request is in flight shares the
 * next one, because the current response may predate its call.
 */
export function coalesce<Result>(request: () => Promise<Result>): () => Promise<Result> {
  let last: Promise<unknown> = Promise.resolve()
  let next: Promise<Result> | undefined
  const send = (): Promise<Result> => {
    next = undefined
    const response = request()
    last = response
    return response
  }
  return () => {
    next ??= last.then(send, send)
    return next
  }
}

/** Ends a call from outside. An `AbortSignal` is one. */
export interface Abort {
  readonly aborted: boolean
  addEventListener(type: 'abort', listener: () => void): void
  removeEventListener(type: 'abort', listener: () => void): void
}

/** The result of a promise, or `undefined` at once when the signal is aborted. */
export function unlessAborted<Value>(
  asked: Promise<Value>,
  signal: Abort | undefined,
): Promise<Value | undefined> {
  if (signal === undefined) return asked
  if (signal.aborted) return Promise.resolve(undefined)
  return new Promise((resolve) => {
    const listener = (): void => resolve(undefined)
    signal.addEventListener('abort', listener)
    void asked.then((value) => {
      signal.removeEventListener('abort', listener)
      resolve(value)
    })
  })
}

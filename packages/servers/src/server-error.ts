/**
 * Why there is no server: the program is not installed, the server did not become ready, or it was stopped
 * for good.
 */
export type ServerErrorCode = 'not-installed' | 'did-not-start' | 'stopped'

/** A server that could not be started. The message ends with the last lines of the server's log. */
export class ServerError extends Error {
  readonly code: ServerErrorCode
  override readonly name = 'ServerError'

  constructor(code: ServerErrorCode, message: string) {
    super(message)
    this.code = code
  }
}

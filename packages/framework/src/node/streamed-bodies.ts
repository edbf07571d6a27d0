import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Socket } from 'node:net'
import { ResponseStatusError } from '@lockstep/framework/mvc'
import { discard } from '../mvc/streamed-body.ts'
import { isStreamed, type StreamedBody } from '../mvc/web-answer.ts'

/** The streamed bodies of one request. They are closed when the response ends or the client disconnects. */
export class StreamedBodies {
  /** Both sets are created on first use, because most requests have no stream and no error. */
  #held: Set<StreamedBody> | undefined
  #seenErrors: Set<unknown> | undefined
  readonly #onError: (error: unknown) => void
  readonly #incoming: IncomingMessage
  readonly #outgoing: ServerResponse
  readonly #socket: Socket
  #hasEnded = false

  constructor(
    incoming: IncomingMessage,
    outgoing: ServerResponse,
    onError: (error: unknown) => void,
  ) {
    this.#incoming = incoming
    this.#outgoing = outgoing
    this.#socket = incoming.socket
    this.#onError = onError
  }

  get isClientDisconnected(): boolean {
    return this.#outgoing.destroyed || this.#socket.destroyed
  }

  /** Takes ownership of a body, if it is streamed. */
  hold(body: unknown): void {
    if (!isStreamed(body) || this.#held?.has(body) === true) return
    if (this.#held === undefined) this.#endOnDisconnect()
    this.#held = (this.#held ?? new Set<StreamedBody>()).add(body)
    body.on?.('error', (error) => this.reportError(error))
  }

  end(): void {
    this.#hasEnded = true
    if (this.#held === undefined) return
    for (const body of this.#held) discard(body).catch((error: unknown) => this.reportError(error))
    this.#held = undefined
  }

  /** A stream that waits for its next chunk would never notice that nobody reads it any more. */
  #endOnDisconnect(): void {
    const onClose = (): void => {
      if (this.isClientDisconnected) this.end()
    }
    this.#outgoing.once('close', onClose)
    // A queued pipelined response gets no 'close' event of its own.
    this.#incoming.once('close', onClose)
  }

  /**
   * Reports an application error once, though both a stream and its reader may raise it. Ignores client
   * disconnects, streams that were closed early, and errors that become a status.
   */
  reportError(error: unknown): void {
    this.#seenErrors ??= new Set()
    if (this.#seenErrors.has(error)) return
    this.#seenErrors.add(error)
    const isAbort = error instanceof Error && error.name === 'AbortError'
    if (this.isClientDisconnected ? isAbort || isHangUp(error) : this.#hasEnded && isAbort) return
    if (error instanceof ResponseStatusError && !this.#outgoing.headersSent) return
    this.#onError(error)
  }
}

/** Whether an error is of the kind that a closed connection causes. */
function isHangUp(error: unknown): boolean {
  const code = error instanceof Error && 'code' in error ? error.code : undefined
  return [
    'ECONNRESET',
    'EPIPE',
    'ERR_STREAM_PREMATURE_CLOSE',
    'ERR_STREAM_UNABLE_TO_PIPE',
  ].includes(String(code))
}

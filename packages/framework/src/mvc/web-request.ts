import type { AbortSignal } from '@lockstep/process'

/** An HTTP request, independent of the server. */
export interface WebRequest {
  /** Uppercase, such as `GET`. */
  readonly method: string
  /** The normalized path without the query: only necessary escapes, in uppercase. */
  readonly path: string
  /** The path as the client sent it, for a signature or a log. Base no decision on it. */
  readonly rawPath?: string
  /** All values of each parameter in the query. */
  readonly query: ReadonlyMap<string, readonly string[]>
  /** The headers by lowercase name. */
  readonly headers: Readonly<Record<string, string | undefined>>
  /** The address of the client, or of the proxy in front of the server. */
  readonly remoteAddress?: string | undefined
  /** Aborted when the client disconnects before the whole response is sent. */
  readonly signal?: AbortSignal
  /** Reads the body. @throws {ResponseStatusError} 413 if it is too long, and 400 if it is not in its charset. */
  text(): Promise<string>
  /** Reads the body as it is. @throws {ResponseStatusError} 413 if it is too long. */
  bytes?(): Promise<Uint8Array>
}

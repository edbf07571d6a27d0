import type { AbortSignal } from '@lockstep/process'

/** A request as a server has read it. */
export interface WebRequest {
  /** In capitals, such as `GET`. */
  readonly method: string
  /** The path without the query. It has escapes only where it needs them, and in capitals. */
  readonly path: string
  /** The path as the client spelt it, for a signature or a log. Decide nothing by it. */
  readonly rawPath?: string
  /** All values of each parameter in the query. */
  readonly query: ReadonlyMap<string, readonly string[]>
  /** The headers by their names in small letters. */
  readonly headers: Readonly<Record<string, string | undefined>>
  /** The address of the client, or of the proxy in front of the server. */
  readonly remoteAddress?: string | undefined
  /** Aborted when the client leaves before the whole response is sent. */
  readonly signal?: AbortSignal
  /** Reads the body. @throws {ResponseStatusError} 413 if it is too long, and 400 if it is not in its charset. */
  text(): Promise<string>
  /** Reads the body as it is. @throws {ResponseStatusError} 413 if it is too long. */
  bytes?(): Promise<Uint8Array>
}

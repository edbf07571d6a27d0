import type { IncomingMessage, ServerResponse } from 'node:http'
import { fieldOf, type HeaderList } from '../../http2/field.ts'
import type { RequestHead } from '../../http2/request-head.ts'
import type { Stream, StreamListener } from '../../http2/stream.ts'

/** The head of a request of HTTP/1.1. Node's parser checks the length of its body. */
export function headOf({ method = '', url = '', headers }: IncomingMessage): RequestHead {
  const fields = Object.entries(headers).map(([name, value]) => fieldOf(name, String(value)))
  return { method, path: url, fields, bodyBytes: undefined }
}

/** A request of HTTP/1.1 and its response, as a stream without trailers. */
export class Http1Stream implements Stream {
  readonly #request: IncomingMessage
  readonly #response: ServerResponse

  constructor(request: IncomingMessage, response: ServerResponse) {
    this.#request = request
    this.#response = response
  }

  get unsentBytes(): number {
    return this.#response.writableLength
  }

  get isCongested(): boolean {
    return this.#response.writableNeedDrain
  }

  listen(listener: StreamListener): void {
    this.#request.on('data', (chunk: Buffer) => listener.onData(chunk))
    this.#request.on('end', () => listener.onEnd())
    this.#response.on('drain', () => listener.onDrain())
    this.#response.on('close', () => listener.onClose())
  }

  pause(): void {
    this.#request.pause()
  }

  resume(): void {
    this.#request.resume()
  }

  respond({ fields }: HeaderList): void {
    for (const { name, value } of fields) {
      if (name === ':status') this.#response.statusCode = Number(value)
      else this.#response.setHeader(name, value)
    }
  }

  write(bytes: Uint8Array): void {
    if (!this.#response.destroyed) this.#response.write(bytes)
  }

  end(): void {
    this.#response.end()
    this.#request.resume()
  }

  abort(): void {
    this.#response.destroy()
  }
}

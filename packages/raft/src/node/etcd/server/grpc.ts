/** gRPC on a stream of HTTP/2, as grpc/doc/PROTOCOL-HTTP2.md describes it. */
import { constants, type IncomingHttpHeaders, type ServerHttp2Stream } from 'node:http2'
import type { Milliseconds } from '@lockstep/process'
import type { LongResponse } from '../service/channel.ts'
import { grpcMethod, type Method } from '../service/methods.ts'
import { FrameSplitter, framed, type Splitter } from '../wire/framing.ts'
import { codes, StatusError } from '../wire/status.ts'
import { Call, type ServerState, type Transport } from './call.ts'
import type { Connection } from './connection.ts'

const head = { ':status': 200, 'content-type': 'application/grpc' }
const beforeTrailers = { waitForTrailers: true, sendDate: false }
const success = { 'grpc-status': '0' }
const unitsMs: Readonly<Record<string, Milliseconds>> = {
  H: 3_600_000,
  M: 60_000,
  S: 1000,
  m: 1,
  u: 1e-3,
  n: 1e-6,
}

export function serveGrpc(
  state: ServerState,
  connection: Connection,
  stream: ServerHttp2Stream,
  headers: IncomingHttpHeaders,
): void {
  const method = grpcMethod(headers[':path'] ?? '')
  if (method instanceof StatusError) return refuse(stream, method)
  new Call(state, connection, method, new GrpcTransport(state, method, stream, headers)).start()
}

class GrpcTransport implements Transport {
  readonly input: ServerHttp2Stream
  readonly output: ServerHttp2Stream
  readonly splitter: Splitter
  readonly timeoutMs: Milliseconds | undefined
  readonly requiresLeader: boolean
  readonly #method: Method

  constructor(
    state: ServerState,
    method: Method,
    stream: ServerHttp2Stream,
    headers: IncomingHttpHeaders,
  ) {
    this.input = stream
    this.output = stream
    this.splitter = new FrameSplitter(state.messageBytesMax)
    this.timeoutMs = timeoutIn(headers['grpc-timeout'])
    this.requiresLeader = headers['hasleader'] === 'true'
    this.#method = method
  }

  decode(message: Buffer): object {
    return this.#method.request.decode(message)
  }

  write(response: object): void {
    this.#writeBytes(framed(this.#method.response.encode(response)))
  }

  /**
   * Concatenated protobuf messages parse as one, whose repeated fields are joined. gRPC needs its length
   * first, so the parts are encoded twice.
   */
  *writeInParts({ head: fields, field, parts }: LongResponse): Generator<void> {
    const { response } = this.#method
    const first = response.encode(fields)
    let length = first.length
    for (const part of parts()) {
      length += response.encode({ [field]: part }).length
      yield
    }
    this.#writeBytes(framed(first, length))
    for (const part of parts()) yield this.#writeBytes(response.encode({ [field]: part }))
  }

  #writeBytes(bytes: Uint8Array): void {
    const stream = this.output
    if (stream.closed || stream.destroyed) return
    if (!stream.headersSent) stream.respond(head, beforeTrailers)
    stream.write(bytes)
  }

  end(error: StatusError | undefined): void {
    const stream = this.output
    if (stream.closed || stream.destroyed) return
    if (!stream.headersSent) return refuse(stream, error)
    stream.once('wantTrailers', () => stream.sendTrailers(trailersOf(error)))
    stream.end()
    stream.resume()
  }

  abort(): void {
    this.output.close(constants.NGHTTP2_ENHANCE_YOUR_CALM)
  }
}

/** Ends a call that has no response, and drops the rest of its request. */
function refuse(stream: ServerHttp2Stream, error: StatusError | undefined): void {
  if (stream.closed || stream.destroyed) return
  stream.respond({ ...head, ...trailersOf(error) }, { endStream: true })
  stream.resume()
}

function trailersOf(error: StatusError | undefined): Record<string, string> {
  if (error === undefined) return success
  const message = error.message.toWellFormed().replace(/[^ -$&-~]/gu, encodeURIComponent)
  return { 'grpc-status': String(codes[error.code]), 'grpc-message': message }
}

function timeoutIn(header: unknown): Milliseconds | undefined {
  const [, digits, unit = ''] =
    (typeof header === 'string' && /^(\d{1,8})([HMSmun])$/.exec(header)) || []
  const unitMs = unitsMs[unit]
  return unitMs === undefined ? undefined : Math.floor(Number(digits) * unitMs)
}

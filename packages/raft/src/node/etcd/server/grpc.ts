/** gRPC on a stream of HTTP/2, as grpc/doc/PROTOCOL-HTTP2.md describes it. */
import type { Milliseconds } from '@lockstep/process'
import { type HeaderList, headerListOf } from '../../http2/field.ts'
import { headerIn, type RequestHead } from '../../http2/request-head.ts'
import type { SlowPing } from '../../http2/session.ts'
import type { Stream } from '../../http2/stream.ts'
import type { LongResponse } from '../service/channel.ts'
import { grpcMethod, type Method } from '../service/methods.ts'
import { FrameSplitter, framed, type Splitter } from '../wire/framing.ts'
import { codes, StatusError } from '../wire/status.ts'
import { Call, type ServerState, type Transport } from './call.ts'
import type { Connection } from './connection.ts'

const grpcType = 'application/grpc'
const headerFields = { ':status': '200', 'content-type': grpcType }
const headers = headerListOf(headerFields, { isFrequent: true })
const success = headerListOf(statusFieldsOf(undefined), { isFrequent: true })
const unitsMs: Readonly<Record<string, Milliseconds>> = {
  H: 3_600_000,
  M: 60_000,
  S: 1000,
  m: 1,
  u: 1e-3,
  n: 1e-6,
}

/**
 * grpc-go sizes its windows by what arrives between this ping and its acknowledgement. It sends the next one with the
 * next response, which would double the writes of both sides for small calls. A later acknowledgement only makes it
 * choose larger windows. Its keep-alive pings have another payload.
 */
export const bandwidthPing: SlowPing = {
  payload: Buffer.of(2, 4, 16, 16, 9, 14, 7, 7),
  delayMs: 50,
}

/** Whether a request is a call of gRPC. A web page cannot make one. */
export function isGrpc(head: RequestHead): boolean {
  const isOfType = headerIn(head, 'content-type')?.startsWith(grpcType) === true
  return isOfType && headerIn(head, 'origin') === undefined
}

export function serveGrpc(
  state: ServerState,
  connection: Connection,
  head: RequestHead,
  stream: Stream,
): void {
  const method = grpcMethod(head.path)
  if (method instanceof StatusError) return stream.end(trailersOnly(method))
  new Call(state, connection, method, new GrpcTransport(state, method, head, stream)).start()
}

class GrpcTransport implements Transport {
  readonly stream: Stream
  readonly splitter: Splitter
  readonly timeoutMs: Milliseconds | undefined
  readonly requiresLeader: boolean
  readonly #method: Method
  #hasResponded = false

  constructor(state: ServerState, method: Method, head: RequestHead, stream: Stream) {
    this.stream = stream
    this.splitter = new FrameSplitter(state.messageBytesMax)
    this.timeoutMs = parseTimeout(headerIn(head, 'grpc-timeout') ?? '')
    this.requiresLeader = headerIn(head, 'hasleader') === 'true'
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
    if (!this.#hasResponded) this.stream.respond(headers)
    this.#hasResponded = true
    this.stream.write(bytes)
  }

  end(error: StatusError | undefined): void {
    if (!this.#hasResponded) this.stream.end(trailersOnly(error))
    else this.stream.end(error === undefined ? success : headerListOf(statusFieldsOf(error)))
  }
}

/** The whole response of a call that ends without a message. */
function trailersOnly(error: StatusError | undefined): HeaderList {
  return headerListOf({ ...headerFields, ...statusFieldsOf(error) })
}

function statusFieldsOf(error: StatusError | undefined): Record<string, string> {
  if (error === undefined) return { 'grpc-status': '0' }
  const message = error.message.toWellFormed().replace(/[^ -$&-~]/gu, encodeURIComponent)
  return { 'grpc-status': String(codes[error.code]), 'grpc-message': message }
}

function parseTimeout(header: string): Milliseconds | undefined {
  if (!/^\d{1,8}[HMSmun]$/.test(header)) return undefined
  const unitMs = unitsMs[header.charAt(header.length - 1)] as Milliseconds
  return Math.floor(Number.parseInt(header, 10) * unitMs)
}

/** etcd's JSON gateway, `/version` and the probes, over HTTP/1.1 or HTTP/2. */
import { headerListOf } from '../../http2/field.ts'
import { headerIn, type RequestHead } from '../../http2/request-head.ts'
import type { Stream } from '../../http2/stream.ts'
import type { LongResponse } from '../service/channel.ts'
import { jsonMethod, type Method } from '../service/methods.ts'
import { probe, type ProbeResponse } from '../service/probes.ts'
import { etcdVersion } from '../service/unary.ts'
import type { Codec } from '../wire/codec.ts'
import { JsonSplitter } from '../wire/framing.ts'
import { decodeJson } from '../wire/json.ts'
import { type CodeName, codes, StatusError } from '../wire/status.ts'
import { Call, type ServerState, type Transport } from './call.ts'
import type { Connection } from './connection.ts'

const jsonType = 'application/json'
const statuses: Readonly<Record<CodeName, number>> = {
  unknown: 500,
  invalidArgument: 400,
  deadlineExceeded: 504,
  notFound: 404,
  permissionDenied: 403,
  resourceExhausted: 429,
  failedPrecondition: 412,
  outOfRange: 400,
  unimplemented: 501,
  internal: 500,
  unavailable: 503,
}

export function serveHttp(
  state: ServerState,
  connection: Connection,
  head: RequestHead,
  stream: Stream,
): void {
  const [path = '', query] = head.path.split('?')
  // Otherwise any web site could write to a port on the loopback address through its visitors.
  if (headerIn(head, 'origin') !== undefined) {
    return refuse(
      stream,
      new StatusError('permissionDenied', 'lockstep: requests of web pages are refused'),
    )
  }
  if (path === '/version')
    return respond(stream, 200, { etcdserver: etcdVersion, etcdcluster: '3.5.0' })
  const report = probe(state.member, path, query)
  if (report !== undefined) return void report.then((response) => sendWhole(stream, response))
  const method = jsonMethod(path)
  if (method instanceof StatusError) return refuse(stream, method)
  if (head.method !== 'POST') {
    return refuse(stream, new StatusError('unimplemented', 'Method Not Allowed'), 405)
  }
  new Call(state, connection, method, transportOf(state, method, head, stream)).start()
}

function transportOf(
  state: ServerState,
  method: Method,
  head: RequestHead,
  stream: Stream,
): Transport {
  let hasBegun = false
  const writeText = (text: string): void => {
    if (!hasBegun) begin(stream, 200, jsonType)
    hasBegun = true
    stream.write(Buffer.from(text))
  }
  const writeLine = (document: object): void => writeText(`${JSON.stringify(document)}\n`)
  return {
    stream,
    // base64 takes four characters for three bytes.
    splitter: new JsonSplitter(Math.ceil((state.messageBytesMax * 4) / 3)),
    ...(!method.isStream && { defaultRequest: Buffer.from('{}') }),
    timeoutMs: undefined,
    requiresLeader: headerIn(head, 'grpc-metadata-hasleader') === 'true',
    decode: (message) => decodeJson(method.request, message),
    write: (response) => {
      const result = method.response.json(response)
      writeLine(method.isStream ? { result } : result)
    },
    *writeInParts(response) {
      for (const text of jsonInParts(method.response, response)) yield writeText(text)
    },
    end: (error) => {
      if (error !== undefined && !hasBegun) return refuse(stream, error)
      if (error !== undefined) {
        const { code, message } = error
        writeLine({ error: { grpc_code: codes[code], http_code: statuses[code], message } })
      } else if (!hasBegun) begin(stream, 200, jsonType)
      stream.end()
    },
  }
}

/** The JSON of a long response, in parts. The list is its last field, and is left out if it is empty. */
function* jsonInParts(codec: Codec, { head, field, parts }: LongResponse): Generator<string> {
  yield JSON.stringify(codec.json(head)).slice(0, -1)
  let before = `,${JSON.stringify(field)}:[`
  for (const part of parts()) {
    const [list] = Object.values(codec.json({ [field]: part }))
    yield before + JSON.stringify(list).slice(1, -1)
    before = ','
  }
  yield before === ',' ? ']}\n' : '}\n'
}

function refuse(
  stream: Stream,
  { code, message }: StatusError,
  status: number = statuses[code],
): void {
  respond(stream, status, { error: message, message, code: codes[code] })
}

function respond(stream: Stream, status: number, document: object): void {
  sendWhole(stream, { status, type: jsonType, body: JSON.stringify(document) })
}

function sendWhole(stream: Stream, { status, type, body }: ProbeResponse): void {
  begin(stream, status, type)
  stream.write(Buffer.from(body))
  stream.end()
}

function begin(stream: Stream, status: number, type: string): void {
  stream.respond(headerListOf({ ':status': String(status), 'content-type': type }))
}

/** etcd's JSON gateway, `/version` and the probes, over HTTP/1.1 or HTTP/2. */
import type { IncomingHttpHeaders } from 'node:http'
import type { Readable, Writable } from 'node:stream'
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

/** A request and its response, in either version of HTTP. */
export interface Exchange {
  readonly method: string
  readonly url: string
  readonly headers: IncomingHttpHeaders
  readonly input: Readable
  readonly output: Writable
  /** Sends the status and the headers. */
  readonly begin: (status: number, headers: Readonly<Record<string, string>>) => void
}

const json = { 'content-type': 'application/json' }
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

export function serveHttp(state: ServerState, connection: Connection, exchange: Exchange): void {
  const [path = '', query] = exchange.url.split('?')
  // Otherwise any web site could write to a port on the loopback address through its visitors.
  if (exchange.headers.origin !== undefined) {
    return refuse(
      exchange,
      new StatusError('permissionDenied', 'lockstep: requests of web pages are refused'),
    )
  }
  if (path === '/version')
    return respond(exchange, 200, { etcdserver: etcdVersion, etcdcluster: '3.5.0' })
  const report = probe(state.member, path, query)
  if (report !== undefined) return void serveProbe(exchange, report)
  const method = jsonMethod(path)
  if (method instanceof StatusError) return refuse(exchange, method)
  if (exchange.method !== 'POST') {
    return refuse(exchange, new StatusError('unimplemented', 'Method Not Allowed'), 405)
  }
  new Call(state, connection, method, transportOf(state, method, exchange)).start()
}

async function serveProbe(exchange: Exchange, report: Promise<ProbeResponse>): Promise<void> {
  const { status, type, body } = await report
  if (exchange.output.destroyed) return
  exchange.begin(status, { 'content-type': type })
  exchange.output.end(body)
  exchange.input.resume()
}

function transportOf(state: ServerState, method: Method, exchange: Exchange): Transport {
  const { input, output, headers } = exchange
  let hasBegun = false
  const writeText = (text: string): void => {
    if (output.destroyed) return
    if (!hasBegun) exchange.begin(200, json)
    hasBegun = true
    output.write(text)
  }
  const writeLine = (document: object): void => writeText(`${JSON.stringify(document)}\n`)
  return {
    input,
    output,
    // base64 takes four characters for three bytes.
    splitter: new JsonSplitter(Math.ceil((state.messageBytesMax * 4) / 3)),
    ...(!method.isStream && { defaultRequest: Buffer.from('{}') }),
    timeoutMs: undefined,
    requiresLeader: headers['grpc-metadata-hasleader'] === 'true',
    decode: (message) => decodeJson(method.request, message),
    write: (response) => {
      const result = method.response.json(response)
      writeLine(method.isStream ? { result } : result)
    },
    *writeInParts(response) {
      for (const text of jsonInParts(method.response, response)) yield writeText(text)
    },
    end: (error) => {
      if (error !== undefined && !hasBegun) return refuse(exchange, error)
      if (error !== undefined) {
        const { code, message } = error
        writeLine({ error: { grpc_code: codes[code], http_code: statuses[code], message } })
      } else if (!hasBegun) exchange.begin(200, json)
      output.end()
      input.resume()
    },
    abort: () => output.destroy(),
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
  exchange: Exchange,
  { code, message }: StatusError,
  status: number = statuses[code],
): void {
  respond(exchange, status, { error: message, message, code: codes[code] })
}

function respond({ input, output, begin }: Exchange, status: number, document: object): void {
  if (output.destroyed) return
  begin(status, json)
  output.end(JSON.stringify(document))
  input.resume()
}

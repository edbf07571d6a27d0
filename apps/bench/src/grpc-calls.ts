import { type ClientHttp2Session, connect, constants } from 'node:http2'
import { type Fields, fieldsOf, grpcFrame } from './grpc.ts'

/** One call on a connection of its own. */
export async function callOnce(
  url: string,
  path: string,
  request: Uint8Array,
  timeoutMs?: number,
): Promise<Fields> {
  const session = openConnection(url)
  try {
    return fieldsOf(await call(session, path, request, timeoutMs))
  } finally {
    session.destroy()
  }
}

export function openConnection(url: string): ClientHttp2Session {
  const session = connect(url)
  // The calls on a connection report its errors.
  session.on('error', () => {})
  return session
}

/** One unary call. Resolves with the bytes of the response. */
export function call(
  session: ClientHttp2Session,
  path: string,
  request: Uint8Array,
  timeoutMs: number = 2_000,
): Promise<Uint8Array> {
  return new Promise((resolve, reject) => {
    const stream = session.request({
      [constants.HTTP2_HEADER_METHOD]: 'POST',
      [constants.HTTP2_HEADER_PATH]: path,
      'content-type': 'application/grpc',
      te: 'trailers',
    })
    const chunks: Buffer[] = []
    let status = 'no status'
    stream.setTimeout(timeoutMs, () => stream.close())
    stream.on('error', reject)
    stream.on('data', (chunk: Buffer) => chunks.push(chunk))
    stream.on('trailers', (trailers) => {
      status = String(trailers['grpc-status'])
    })
    stream.on('close', () => {
      if (status === '0') resolve(Buffer.concat(chunks).subarray(5))
      else reject(new Error(`etcd responded to ${path} with status ${status}`))
    })
    stream.end(grpcFrame(request))
  })
}

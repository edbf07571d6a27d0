import { type ClientHttp2Session, connect } from 'node:http2'
import { Duplex } from 'node:stream'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { HpackDecoder } from '../../src/node/http2/hpack/decoder.ts'
import { runsOf } from '../depth.ts'
import { type EchoServer, nodeServer, ownServer } from './echo.ts'
import { Peer } from './peer.ts'
import { anyHeaders, anySizes, anyTraffic, bytesOf } from './traffic.ts'
import { ack, chunksOf, endStream, frame, type Pairs, types } from './wire.ts'

const lastPing = Buffer.from('the last')

/** What a server answers to these bytes, without the boundaries and the order of its frames. */
async function answersOf(server: EchoServer, chunks: readonly Buffer[], completed: number) {
  const peer = new Peer()
  const isDone = (): boolean => {
    const ends = peer.frames(types.headers).filter(({ flags }) => flags & endStream)
    const isRead = peer.frames(types.ping).some(({ payload }) => payload.equals(lastPing))
    return (
      (isRead && ends.length >= completed) ||
      peer.goAwayCode !== undefined ||
      peer.resets.length > 0
    )
  }
  const done = new Promise<void>((resolve) => (peer.onWrite = () => void (isDone() && resolve())))
  server(peer.socket)
  await peer.send(...chunks, frame(types.ping, 0, 0, lastPing))
  await done
  peer.socket.destroy()
  const decoder = new HpackDecoder()
  const streams: Record<number, { headers: string[]; body: string }> = {}
  const acknowledged: string[] = []
  for (const { type, flags, id, payload } of peer.frames()) {
    if (id === 0 && flags & ack) acknowledged.push(`${type} ${payload.toString('hex')}`)
    if (type !== types.headers && type !== types.data) continue
    const stream = (streams[id] ??= { headers: [], body: '' })
    if (type === types.data) stream.body += payload.toString('hex')
    else
      for (const { name, value } of decoder.decode(payload, 0, payload.length))
        stream.headers.push(`${name}: ${value}`)
  }
  return { streams, acknowledged: acknowledged.sort(), resets: peer.resets, code: peer.goAwayCode }
}

test('valid frames get the same answers as from node:http2, wherever their bytes are cut', async () => {
  await fc.assert(
    fc.asyncProperty(anyTraffic, anySizes, async ({ steps, completed }, sizes) => {
      const bytes = bytesOf(steps)
      const expected = await answersOf(nodeServer, [bytes], completed)
      expect(Object.keys(expected.streams)).toHaveLength(completed)
      expect(await answersOf(ownServer, chunksOf(bytes, sizes), completed)).toEqual(expected)
    }),
    { numRuns: runsOf(60) },
  )
})

/** Node's client, whose bytes reach a server in chunks of these sizes. */
function clientOf(
  server: EchoServer,
  sizes: readonly number[],
  settings: object,
): ClientHttp2Session {
  const pipeTo = (other: () => Duplex, cut: readonly number[]): Duplex =>
    new Duplex({
      read: () => {},
      write: (bytes: Buffer, _, done) => {
        const chunks = chunksOf(Buffer.from(bytes), cut)
        setImmediate(() => (chunks.forEach((chunk) => other().push(chunk)), done()))
      },
    })
  const near: Duplex = pipeTo(() => far, sizes)
  const far: Duplex = pipeTo(() => near, [])
  server(far)
  return connect('http://a', {
    createConnection: () => near,
    settings,
    maxSendHeaderBlockLength: 2 ** 20,
  })
}

function exchange(client: ClientHttp2Session, headers: Pairs, body: Buffer): Promise<unknown> {
  const stream = client.request({ ':method': 'POST', ...Object.fromEntries(headers) }).end(body)
  const seen: unknown[] = []
  const chunks: Buffer[] = []
  const note = (fields: object): void => void seen.push(Object.entries(fields))
  stream
    .on('response', note)
    .on('trailers', note)
    .on('data', (chunk: Buffer) => chunks.push(chunk))
  return new Promise((resolve, reject) =>
    stream
      .on('error', reject)
      .on('close', () => resolve([...seen, Buffer.concat(chunks).equals(body)])),
  )
}

async function exchanges(
  server: EchoServer,
  requests: readonly (readonly [Pairs, number])[],
  sizes: readonly number[] = [],
  settings = {},
) {
  const client = clientOf(server, sizes, settings)
  await new Promise((resolve) => client.once('localSettings', resolve))
  try {
    return await Promise.all(
      requests.map(([headers, bytes]) => exchange(client, headers, Buffer.alloc(bytes, '好 body'))),
    )
  } finally {
    client.destroy()
  }
}

test("Node's client sees the same under its own compression, and with any window and table", async () => {
  const anyRequests = fc.array(fc.tuple(anyHeaders, fc.oneof(fc.nat(100), fc.nat(40_000))), {
    minLength: 1,
    maxLength: 8,
  })
  const anySettings = fc.record({
    initialWindowSize: fc.constantFrom(1000, 65_535, 2 ** 24),
    headerTableSize: fc.constantFrom(0, 60, 4096),
  })
  await fc.assert(
    fc.asyncProperty(anyRequests, anySizes, anySettings, async (once, sizes, settings) => {
      // The second round finds its headers in the table.
      const requests = [...once, ...once]
      const cut = sizes.length === 0 ? [] : [...sizes, 1000]
      expect(await exchanges(ownServer, requests, cut, settings)).toEqual(
        await exchanges(nodeServer, requests, [], settings),
      )
    }),
    { numRuns: runsOf(15) },
  )
})

test('the same holds for the Huffman code of each byte, for long headers, and for bodies beyond all windows', async () => {
  // The client uses the code only where it is shorter.
  const bytes = [
    9,
    ...Array.from({ length: 224 }, (_, at) => 32 + at).filter((code) => code !== 127),
  ]
  const requests = [
    ...bytes.map((code): [Pairs, number] => [
      [['x-a', `e${String.fromCharCode(code)}${'e'.repeat(20)}`]],
      0,
    ]),
    [[['x-long', '~e'.repeat(20_000)]], 5_000_000] satisfies [Pairs, number],
  ]
  expect(await exchanges(ownServer, requests)).toEqual(await exchanges(nodeServer, requests))
})

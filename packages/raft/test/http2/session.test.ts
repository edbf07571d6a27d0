import { afterEach, describe, expect, test, vi } from 'vitest'
import { headerListOf } from '../../src/node/http2/field.ts'
import { limits } from '../../src/node/http2/limits.ts'
import type { Stream } from '../../src/node/http2/stream.ts'
import { connected, freezeTime } from './peer.ts'
import {
  block,
  codes,
  endHeaders,
  endStream,
  frame,
  opening,
  ping,
  post,
  preface,
  request,
  settings,
  times,
  types,
  uint32,
} from './wire.ts'

afterEach(() => vi.useRealTimers())

const widen = (id: number, bytes: number) => frame(types.windowUpdate, 0, id, uint32(bytes))
const ok = headerListOf({ ':status': '200' })

/** A session whose streams the test serves, and the events of their listeners. */
async function served(first: Buffer = opening) {
  const [streams, events]: [Stream[], string[]] = [[], []]
  const onRequest = (_: unknown, stream: Stream): void => {
    const note = (event: string) => () => void events.push(event)
    streams.push(stream)
    stream.listen({
      onData: note('data'),
      onEnd: note('end'),
      onDrain: note('drain'),
      onClose: note('close'),
    })
  }
  const connection = await connected({ onRequest }, first)
  const sentBytes = (id: number): number =>
    connection.peer
      .frames(types.data)
      .reduce((sum, one) => sum + (one.id === id ? one.payload.length : 0), 0)
  return { ...connection, streams, events, sentBytes }
}

describe('flow control', () => {
  const full = frame(types.data, 0, 1, Buffer.alloc(16_384))
  const window = times(limits.streamWindowBytes / 16_384, () => full)

  test('a paused stream gets no more window, and is reset if its client sends beyond it', async () => {
    const { peer, streams, events } = await served()
    await peer.send(request(1))
    streams[0]!.pause()
    await peer.send(window)
    expect(peer.frames(types.windowUpdate).filter(({ id }) => id === 1)).toEqual([])
    streams[0]!.resume()
    streams[0]!.pause()
    await peer.send(window)
    expect(peer.resets).toEqual([])
    await peer.send(full, full)
    expect([peer.resets, events.at(-1)]).toEqual([[[1, codes.flowControl]], 'close'])
  })

  test('a response waits for its window, which a setting can also shrink below zero', async () => {
    const { peer, streams, events, sentBytes } = await served(
      Buffer.concat([preface, settings([4, 10])]),
    )
    await peer.send(request(1))
    streams[0]!.write(Buffer.alloc(100))
    await peer.send(settings([4, 0]), widen(1, 15))
    expect([sentBytes(1), streams[0]!.unsentBytes, events]).toEqual([15, 85, []])
    await peer.send(widen(1, 85))
    expect([sentBytes(1), streams[0]!.isCongested, events]).toEqual([100, false, ['drain']])
  })

  test("a short response does not wait behind a long one for the connection's window", async () => {
    const { peer, streams, sentBytes } = await served(
      Buffer.concat([preface, settings([4, 2 ** 30])]),
    )
    await peer.send(request(1), request(3))
    streams[0]!.write(Buffer.alloc(1_000_000))
    streams[1]!.write(Buffer.alloc(10))
    await peer.send(widen(0, 20_000))
    expect([sentBytes(1), sentBytes(3)]).toEqual([65_535 + 19_990, 10])
  })

  test('a client that does not read has its data held in the streams, whatever its windows', async () => {
    const { peer, streams, sentBytes } = await served(
      Buffer.concat([preface, settings([4, 2 ** 30]), widen(0, 2 ** 30)]),
    )
    await peer.send(request(1))
    peer.stopReading()
    streams[0]!.write(Buffer.alloc(1_000_000))
    await peer.send()
    expect(peer.socket.writableLength).toBeLessThan(limits.unsentDataBytes + 17_000)
    peer.readAgain()
    await vi.waitFor(() => expect(sentBytes(1)).toBe(1_000_000), { interval: 1, timeout: 4000 })
  })

  test('and is not read itself while many headers wait for it', async () => {
    const large = headerListOf({ ':status': '200', a: 'a'.repeat(10_000) })
    let requests = 0
    const { peer } = await connected({ onRequest: (_, stream) => (requests++, stream.end(large)) })
    peer.stopReading()
    await peer.send(...Array.from({ length: 400 }, (_, at) => request(2 * at + 1, endStream)))
    expect(requests).toBe(Math.ceil(limits.unsentBytes / 10_000))
    peer.readAgain()
    await vi.waitFor(() => expect(requests).toBe(400), { interval: 1, timeout: 4000 })
  })
})

test('the responses to one chunk of requests share one write', async () => {
  const { peer } = await connected()
  const before = peer.writes
  await peer.send(times(100, (at) => request(2 * at + 1, endStream)))
  expect([peer.frames(types.headers).length, peer.writes - before]).toEqual([200, 1])
})

test('the rest of a request is dropped after its response, or after an abort', async () => {
  const { peer, streams, events } = await served()
  await peer.send(request(1), request(3))
  streams[0]!.end(ok)
  streams[1]!.abort()
  await peer.send()
  for (const id of [1, 3])
    await peer.send(
      frame(types.data, 0, id, Buffer.of(1)),
      frame(types.headers, endHeaders | endStream, id, block([['a', 'b']])),
    )
  expect([events, peer.resets, peer.goAwayCode]).toEqual([
    ['close', 'close'],
    [[3, codes.calm]],
    undefined,
  ])
})

describe('a response before the end of its request', () => {
  const answering = () => connected({ onRequest: (_, stream) => stream.end(ok) })
  const end = (id: number) => frame(types.data, endStream, id)

  test('frees its stream, even if the client never ends or resets it', async () => {
    const { peer } = await answering()
    await peer.send(times(limits.streams, (at) => request(2 * at + 1)))
    await peer.send(request(2 * limits.streams + 1, endStream))
    expect(peer.frames(types.headers)).toHaveLength(limits.streams + 1)
    expect(peer.resets.map(([, code]) => code)).toEqual(Array(limits.streams).fill(codes.none))
  })

  test('needs no reset if the request ends before the next one', async () => {
    const { peer } = await answering()
    await peer.send(request(1))
    await peer.send(end(1), request(3, endStream))
    expect([peer.frames(types.headers).length, peer.resets]).toEqual([2, []])
  })

  test('still tells an error in a later chunk of that request', async () => {
    const { peer } = await answering()
    await peer.send(request(1))
    await peer.send(request(1))
    expect(peer.resets).toEqual([[1, codes.protocol]])
  })

  test.each(['before', 'after'])('does not hold up a drain that begins %s it', async (when) => {
    const { peer, session, streams } = await served()
    await peer.send(request(1))
    if (when === 'before') session.drain()
    streams[0]!.end(ok)
    session.drain()
    expect([peer.resets, peer.socket.writableEnded]).toEqual([[[1, codes.none]], true])
  })

  test('makes no flood of the empty frame that was to end the request', async () => {
    freezeTime()
    const { peer, failures } = await answering()
    await peer.send(
      times(limits.emptyFrames.burst, () => frame(types.unknown, 0, 0)),
      request(1),
      request(3, endStream),
    )
    await peer.send(end(1))
    expect(failures).toEqual([])
    await peer.send(end(1))
    expect(failures).toHaveLength(1)
  })
})

test('a write that the socket still holds is not overwritten by the next', async () => {
  const { peer, streams } = await served()
  await peer.send(request(1))
  peer.stopReading()
  for (const text of ['first', 'other']) {
    streams[0]!.write(Buffer.from(text))
    await peer.send()
  }
  peer.readAgain()
  expect(peer.frames(types.data).map(({ payload }) => String(payload))).toEqual(['first', 'other'])
})

test('the response to HEAD has no body', async () => {
  const { peer, streams, sentBytes } = await served()
  await peer.send(
    frame(
      types.headers,
      endHeaders | endStream,
      1,
      block([[':method', 'HEAD'], ...post().slice(1)]),
    ),
  )
  streams[0]!.write(Buffer.of(1))
  await peer.send()
  expect(sentBytes(1)).toBe(0)
})

test('any authority is accepted, such as the whole URL that etcdctl sends', async () => {
  const { peer, streams } = await served()
  await peer.send(
    frame(
      types.headers,
      endHeaders,
      1,
      block(post().with(2, [':authority', 'http://host:2379/#x=[a;b]'])),
    ),
  )
  expect(streams).toHaveLength(1)
})

test('a draining session refuses new streams, and ends after the open ones', async () => {
  const { peer, session, streams } = await served()
  await peer.send(request(1, endStream))
  session.drain()
  await peer.send(request(3))
  expect([peer.goAwayCode, peer.resets, peer.socket.writableEnded]).toEqual([
    0,
    [[3, codes.refused]],
    false,
  ])
  streams[0]!.end(ok)
  expect([peer.frames(types.headers).length, peer.socket.writableEnded]).toEqual([1, true])
})

test('an exception of the application ends only its connection, and is reported', async () => {
  const { peer, failures } = await connected({
    onRequest: () => {
      throw new Error('a bug')
    },
  })
  await peer.send(request(1))
  expect([peer.goAwayCode, failures]).toEqual([codes.internal, ['a bug']])
})

test('a slow ping is acknowledged after its delay, and every other one at once', async () => {
  freezeTime()
  const payload = Buffer.from('measures')
  const { peer } = await connected({ slowPing: { payload, delayMs: 50 } })
  await peer.send(frame(types.ping, 0, 0, payload), ping)
  expect(peer.frames(types.ping).map((one) => one.payload)).toEqual([Buffer.alloc(8)])
  vi.advanceTimersByTime(50)
  await peer.send()
  expect(peer.frames(types.ping).at(1)?.payload).toEqual(payload)
})

import { afterEach, describe, expect, test, vi } from 'vitest'
import { limits } from '../../src/node/http2/limits.ts'
import { floods } from './floods.ts'
import { connected, freezeTime } from './peer.ts'
import {
  codes,
  endStream,
  frame,
  opening,
  ping,
  preface,
  request,
  times,
  types,
  uint32,
} from './wire.ts'

afterEach(() => vi.useRealTimers())

describe('a client keeps its connection up to each limit, and loses it beyond', () => {
  test.for([
    ['resets', limits.resets.burst],
    ['malformed requests', limits.resets.burst],
    ['settings', limits.settings.burst - 1],
    ['pings', limits.pings.burst],
    ['acknowledgements of pings', limits.emptyFrames.burst],
    ['empty DATA frames', limits.emptyFrames.burst + 1],
    ['priorities', limits.emptyFrames.burst],
    ['frames of an unknown type', limits.emptyFrames.burst],
    ['empty CONTINUATION frames', limits.headerFrames],
    ['full CONTINUATION frames', 4],
    ['headers that expand', 0],
  ] as const)('%s', async ([name, allowed]) => {
    freezeTime()
    const { peer, failures } = await connected({ onRequest: () => {} })
    const flood = floods[name]!
    // Any stream may be reset again, which is cheaper to build than a new one each time.
    const repeated = frame(types.reset, 0, 1, uint32(codes.cancel))
    await peer.send(
      times(allowed, name === 'resets' ? (at) => (at === 0 ? flood(0) : repeated) : flood),
    )
    expect(failures).toEqual([])
    await peer.send(flood(allowed))
    expect([peer.bytes.includes(failures[0] ?? 'no failure'), peer.socket.writableEnded]).toEqual([
      true,
      true,
    ])
    vi.advanceTimersByTime(limits.lingerMs)
    expect(peer.socket.destroyed).toBe(true)
  })

  test('time allows more frames', async () => {
    freezeTime()
    const { peer } = await connected()
    await peer.send(times(limits.pings.burst, () => ping))
    vi.advanceTimersByTime(1000)
    await peer.send(times(limits.pings.perSecond, () => ping))
    expect(peer.goAwayCode).toBeUndefined()
    await peer.send(ping)
    expect(peer.goAwayCode).toBe(codes.calm)
  })

  test('each response allows one more ping', async () => {
    freezeTime()
    const { peer } = await connected()
    const call = (id: number) =>
      Buffer.concat([request(id), frame(types.data, endStream, id, Buffer.of(1)), ping])
    await peer.send(times(2 * limits.pings.burst, (at) => call(2 * at + 1)))
    expect(peer.frames(types.ping)).toHaveLength(2 * limits.pings.burst)
  })

  test.for([
    ['its preface', preface.subarray(0, 5)],
    ['its first SETTINGS', preface],
    ['a HEADERS frame', Buffer.concat([opening, request(1).subarray(0, -1)])],
    ['a header block', Buffer.concat([opening, frame(types.headers, 0, 1)])],
  ] as const)('the time for %s', async ([, bytes]) => {
    freezeTime()
    const { peer } = await connected({}, bytes)
    vi.advanceTimersByTime(limits.unfinishedMs - 1)
    await peer.send()
    expect(peer.goAwayCode).toBeUndefined()
    vi.advanceTimersByTime(1)
    await peer.send()
    expect(peer.goAwayCode).toBe(codes.calm)
  })

  test('headers whose rest came while the server was paused are in time, and an idle connection has no limit', async () => {
    freezeTime()
    const { peer } = await connected()
    await peer.send(request(1).subarray(0, 12))
    vi.advanceTimersByTime(limits.unfinishedMs)
    await peer.send(request(1).subarray(12))
    vi.advanceTimersByTime(100 * limits.unfinishedMs)
    await peer.send()
    expect(peer.goAwayCode).toBeUndefined()
  })

  test('a stream beyond the limit is refused, and an ended one makes room', async () => {
    const { peer } = await connected()
    const beyond = 2 * limits.streams + 1
    await peer.send(times(limits.streams + 1, (at) => request(2 * at + 1)))
    await peer.send(
      frame(types.data, endStream, beyond),
      frame(types.data, endStream, 1),
      request(beyond + 2),
    )
    expect(peer.resets).toEqual([[beyond, codes.refused]])
  })
})

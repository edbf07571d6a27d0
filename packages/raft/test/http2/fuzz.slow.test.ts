import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { SessionHandler } from '../../src/node/http2/session.ts'
import { runsOf } from '../depth.ts'
import { echo } from './echo.ts'
import { connected } from './peer.ts'
import { anySizes, anyTraffic, bytesOf } from './traffic.ts'
import {
  chunksOf,
  codes,
  endStream,
  frame,
  framesIn,
  preface,
  types,
  type WireFrame,
} from './wire.ts'

type Mutation = (one: WireFrame) => readonly WireFrame[]

const anyMutation = fc.oneof(
  fc.nat(10).map(
    (type): Mutation =>
      (one) => [{ ...one, type }],
  ),
  fc.nat(7).map(
    (bit): Mutation =>
      (one) => [{ ...one, flags: one.flags ^ (1 << bit) }],
  ),
  fc.oneof(fc.nat(9), fc.constant(2 ** 32 - 1)).map(
    (id): Mutation =>
      (one) => [{ ...one, id }],
  ),
  fc.nat(12).map(
    (bytes): Mutation =>
      (one) => [{ ...one, payload: one.payload.subarray(0, bytes) }],
  ),
  fc.tuple(fc.nat(60), fc.nat(3), fc.uint8Array({ maxLength: 8 })).map(
    ([at, removed, added]): Mutation =>
      (one) => {
        const parts = [one.payload.subarray(0, at), added, one.payload.subarray(at + removed)]
        return [{ ...one, payload: Buffer.concat(parts) }]
      },
  ),
  fc.constantFrom<Mutation>(
    () => [],
    (one) => [one, one],
  ),
)

function mutated(
  steps: readonly Buffer[],
  mutations: readonly (readonly [number, Mutation])[],
): Buffer {
  const frames = framesIn(Buffer.concat(steps))
  for (const [place, mutate] of mutations) {
    const at = place % frames.length
    if (frames.length > 1) frames.splice(at, 1, ...mutate(frames[at] as WireFrame))
  }
  return bytesOf(frames.map(({ type, flags, id, payload }) => frame(type, flags, id, payload)))
}

/** Echoes, and records the calls of each listener as letters. */
function recording(calls: string[]): SessionHandler['onRequest'] {
  return (head, stream) => {
    const at = calls.push('') - 1
    const listen = stream.listen.bind(stream)
    stream.listen = (listener) =>
      listen({
        onData: (chunk) => ((calls[at] += 'd'), listener.onData(chunk)),
        onEnd: () => ((calls[at] += 'e'), listener.onEnd()),
        onDrain: () => listener.onDrain(),
        onClose: () => void (calls[at] += 'c'),
      })
    echo(head, stream)
  }
}

test('mutated frames cause no exception, no frame on an ended stream, and no stream that stays open', async () => {
  const seen = new Set<number | undefined>()
  const anyMutations = fc.array(fc.tuple(fc.nat(), anyMutation), { minLength: 1, maxLength: 3 })
  // A flipped bit can also change a length, after which everything is out of step.
  const anyFlip = fc.option(fc.nat(), { freq: 2 })
  await fc.assert(
    fc.asyncProperty(
      anyTraffic,
      anyMutations,
      anyFlip,
      anySizes,
      async ({ steps }, mutations, flip, sizes) => {
        const calls: string[] = []
        const bytes = mutated(steps, mutations).subarray(preface.length)
        if (flip !== null) bytes[(flip >> 3) % bytes.length]! ^= 1 << (flip & 7)
        const { peer, failures } = await connected({ onRequest: recording(calls) }, preface)
        await peer.send(...chunksOf(bytes, sizes))
        peer.socket.destroy()
        await peer.send()
        seen.add(peer.goAwayCode)
        expect(peer.goAwayCode === codes.internal ? failures : []).toEqual([])
        expect(failures).toHaveLength(peer.frames(types.goAway).length)
        expect(calls.filter((one) => !/^d*e?c$/.test(one))).toEqual([])
        const ended = new Set<number>()
        for (const { type, flags, id } of peer.frames()) {
          const isResponse = type === types.data || type === types.headers
          expect(isResponse && ended.has(id)).toBe(false)
          if (type === types.reset || (isResponse && flags & endStream)) ended.add(id)
        }
      },
    ),
    { numRuns: runsOf(400) },
  )
  expect([...seen]).toEqual(expect.arrayContaining([undefined, codes.protocol]))
})

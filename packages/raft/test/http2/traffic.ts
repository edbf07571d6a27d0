/** Valid traffic of a client, in all the forms that the protocol allows. */
import * as fc from 'fast-check'
import {
  block,
  endHeaders,
  endStream,
  frame,
  padded,
  type Pairs,
  post,
  preface,
  prioritized,
  settings,
  types,
  uint32,
  codes,
} from './wire.ts'

const byte = fc.oneof(fc.integer({ min: 0x21, max: 0x7e }), fc.integer({ min: 0x80, max: 0xff }))
const anyValue = fc.string({
  unit: byte.map((code) => String.fromCharCode(code)),
  maxLength: 200,
  size: 'max',
})
export const anyHeaders = fc.uniqueArray(
  fc.tuple(fc.stringMatching(/^x-[a-z0-9_.-]{1,8}$/), anyValue),
  {
    maxLength: 4,
    selector: ([name]) => name,
  },
)
export const anySizes = fc.array(
  fc.oneof(fc.integer({ min: 1, max: 12 }), fc.integer({ min: 1, max: 2000 })),
  { maxLength: 6 },
)

const anyPadding = fc.option(fc.nat(255), { freq: 2 })
const anyRequest = fc.record({
  headers: anyHeaders,
  entersTable: fc.boolean(),
  /** Where the header block is cut into CONTINUATION frames. */
  cuts: fc.array(fc.nat(300), { maxLength: 3 }),
  padding: anyPadding,
  hasPriority: fc.boolean(),
  hasLength: fc.boolean(),
  body: fc.array(fc.tuple(fc.uint8Array({ maxLength: 100 }), anyPadding), { maxLength: 3 }),
  ending: fc.constantFrom('last frame', 'empty frame', 'trailers', 'reset'),
})
type Request = typeof anyRequest extends fc.Arbitrary<infer One> ? One : never

const anyControl = fc.oneof(
  fc.uint8Array({ minLength: 8, maxLength: 8 }).map((payload) => frame(types.ping, 0, 0, payload)),
  fc.constantFrom(0, 100, 4096, 65_536).map((bytes) => settings([1, bytes], [0x99, 1])),
  fc.integer({ min: 1, max: 1e6 }).map((bytes) => frame(types.windowUpdate, 0, 0, uint32(bytes))),
  fc.uint8Array().map((payload) => frame(types.unknown, 0xff, 0, payload)),
  fc.constant(frame(types.priority, 0, 99, uint32(0), Buffer.of(1))),
)

function paddedFrame(
  type: number,
  flags: number,
  id: number,
  padding: number | null,
  ...parts: Uint8Array[]
): Buffer {
  if (padding === null) return frame(type, flags, id, ...parts)
  return frame(type, flags | padded, id, Buffer.of(padding), ...parts, Buffer.alloc(padding))
}

/** A header block, whose frames nothing may interrupt. */
function headerFrames(id: number, pairs: Pairs, flags: number, request: Request): Buffer {
  const bytes = block(pairs, request.entersTable ? 0x40 : 0)
  const places = [0, ...request.cuts.toSorted((a, b) => a - b)]
  const priority = request.hasPriority ? Buffer.of(0, 0, 0, 0, 7) : Buffer.alloc(0)
  const frames = places.map((from, at) => {
    const part = bytes.subarray(from, places[at + 1])
    const last = at === places.length - 1 ? endHeaders : 0
    if (at > 0) return frame(types.continuation, last, id, part)
    const all = flags | last | (request.hasPriority ? prioritized : 0)
    return paddedFrame(types.headers, all, id, request.padding, priority, part)
  })
  return Buffer.concat(frames)
}

function stepsOf(request: Request, id: number): Buffer[] {
  const { body, ending } = request
  const length = body.reduce((sum, [bytes]) => sum + bytes.length, 0)
  const declared: Pairs = request.hasLength ? [['content-length', String(length)]] : []
  const flagsAt = (step: number): number =>
    ending === 'last frame' && step === body.length ? endStream : 0
  const endings = {
    'last frame': [],
    'empty frame': [frame(types.data, endStream, id)],
    trailers: [headerFrames(id, [['sum', '1']], endStream, request)],
    reset: [frame(types.reset, 0, id, uint32(codes.cancel))],
  }
  return [
    headerFrames(id, [...post(`/${id}`), ...request.headers, ...declared], flagsAt(0), request),
    ...body.map(([bytes, padding], at) =>
      paddedFrame(types.data, flagsAt(at + 1), id, padding, bytes),
    ),
    ...endings[ending],
  ]
}

/** The steps of a connection after its preface, and how many of its requests are completed. */
export const anyTraffic = fc
  .tuple(
    fc.array(anyRequest, { minLength: 1, maxLength: 8 }),
    fc.array(anyControl, { maxLength: 4 }),
    fc.array(fc.nat(), { maxLength: 40, size: 'max' }),
  )
  .map(([requests, controls, turns]) => {
    const idle = requests.map((request, at) => stepsOf(request, 2 * at + 1))
    let open = [[...controls]]
    const steps = [settings()]
    for (
      let turn = 0;
      (open = open.filter((one) => one.length > 0)).length + idle.length > 0;
      turn++
    ) {
      // Streams begin in the order of their IDs, and then take turns at random.
      const choice = (turns[turn] ?? 0) % (open.length + Math.min(1, idle.length))
      if (choice === open.length) open.push(idle.shift() as Buffer[])
      steps.push(open[choice]?.shift() as Buffer)
    }
    return { steps, completed: requests.filter(({ ending }) => ending !== 'reset').length }
  })

export function bytesOf(steps: readonly Buffer[]): Buffer {
  return Buffer.concat([preface, ...steps])
}

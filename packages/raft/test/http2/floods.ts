import {
  block,
  codes,
  endHeaders,
  endStream,
  frame,
  post,
  request,
  settings,
  types,
  uint32,
} from './wire.ts'

/** The endless streams of frames that must cost a client its connection. Each gives its frames by their number. */
export const floods: Readonly<Record<string, (at: number) => Buffer>> = {
  resets: (at) =>
    Buffer.concat([request(2 * at + 1), frame(types.reset, 0, 2 * at + 1, uint32(codes.cancel))]),
  'malformed requests': (at) =>
    frame(types.headers, endHeaders | endStream, 2 * at + 1, Buffer.of(0x82)),
  'streams beyond the limit': (at) => request(2 * at + 1),
  settings: (at) => settings([4, at % 2]),
  pings: () => frame(types.ping, 0, 0, Buffer.alloc(8)),
  'acknowledgements of pings': () => frame(types.ping, 1, 0, Buffer.alloc(8)),
  'empty DATA frames': (at) => (at === 0 ? request(1) : frame(types.data, 0, 1)),
  priorities: () => frame(types.priority, 0, 1, uint32(0), Buffer.of(0)),
  'frames of an unknown type': () => frame(types.unknown, 0, 0),
  'empty CONTINUATION frames': (at) => frame(at === 0 ? types.headers : types.continuation, 0, 1),
  'full CONTINUATION frames': (at) =>
    frame(at === 0 ? types.headers : types.continuation, 0, 1, Buffer.alloc(16_384)),
  'headers that expand': (at) =>
    frame(
      types.headers,
      endHeaders,
      2 * at + 1,
      block(post()),
      block([['x-a', 'a'.repeat(4000)]], 0x40),
      Buffer.alloc(10_000, 0xbe),
    ),
}

/** A client's side of HTTP/2 as plain bytes, written without the code under test. */

export const types = {
  data: 0,
  headers: 1,
  priority: 2,
  reset: 3,
  settings: 4,
  ping: 6,
  goAway: 7,
  windowUpdate: 8,
  continuation: 9,
  unknown: 0xee,
} as const
export const [endStream, ack, endHeaders, padded, prioritized] = [0x1, 0x1, 0x4, 0x8, 0x20]
export const codes = {
  none: 0,
  protocol: 1,
  internal: 2,
  flowControl: 3,
  refused: 7,
  cancel: 8,
  calm: 11,
}

export type Pairs = readonly (readonly [string, string])[]

export interface WireFrame {
  readonly type: number
  readonly flags: number
  readonly id: number
  readonly payload: Buffer
}

export function frame(type: number, flags: number, id: number, ...parts: Uint8Array[]): Buffer {
  const bytes = Buffer.concat([Buffer.alloc(9), ...parts])
  bytes.writeUIntBE(bytes.length - 9, 0, 3)
  bytes[3] = type
  bytes[4] = flags
  bytes.writeUInt32BE(id, 5)
  return bytes
}

export function uint32(value: number): Buffer {
  return Buffer.of(value >>> 24, value >>> 16, value >>> 8, value)
}

export function settings(...pairs: (readonly [id: number, value: number])[]): Buffer {
  return frame(
    types.settings,
    0,
    0,
    ...pairs.flatMap(([id, value]) => [Buffer.of(0, id), uint32(value)]),
  )
}

export const preface = Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n')
export const opening = Buffer.concat([preface, settings()])

export const ping = frame(types.ping, 0, 0, Buffer.alloc(8))

export function times(count: number, make: (at: number) => Buffer): Buffer {
  return Buffer.concat(Array.from({ length: count }, (_, at) => make(at)))
}

function text(value: string): Buffer {
  const length = [Math.min(value.length, 127)]
  for (let rest = value.length - 127; rest >= 0; rest = rest < 128 ? -1 : rest >> 7)
    length.push(rest < 128 ? rest : 128 | (rest & 127))
  return Buffer.concat([Buffer.from(length), Buffer.from(value, 'latin1')])
}

/** A header block of literals. With `first` 0x40 they enter the server's table. */
export function block(pairs: Pairs, first = 0): Buffer {
  return Buffer.concat(
    pairs.flatMap(([name, value]) => [Buffer.of(first), text(name), text(value)]),
  )
}

export function post(path = '/'): Pairs {
  return [
    [':method', 'POST'],
    [':scheme', 'http'],
    [':authority', 'a'],
    [':path', path],
  ]
}

const postBlock = block(post())

/** The HEADERS frame that opens a stream. */
export function request(id: number, flags = 0): Buffer {
  return frame(types.headers, endHeaders | flags, id, postBlock)
}

/** The whole frames in some bytes. */
export function framesIn(bytes: Buffer): WireFrame[] {
  const frames: WireFrame[] = []
  for (let at = 0; at + 9 <= bytes.length;) {
    const end = at + 9 + bytes.readUIntBE(at, 3)
    if (end > bytes.length) break
    const [type = 0, flags = 0] = bytes.subarray(at + 3)
    frames.push({
      type,
      flags,
      id: bytes.readUInt32BE(at + 5),
      payload: bytes.subarray(at + 9, end),
    })
    at = end
  }
  return frames
}

/** Cuts bytes into chunks, whose sizes repeat. */
export function chunksOf(bytes: Buffer, sizes: readonly number[]): Buffer[] {
  const chunks: Buffer[] = []
  for (let at = 0; at < bytes.length; at += chunks.at(-1)?.length ?? 0)
    chunks.push(bytes.subarray(at, at + (sizes[chunks.length % sizes.length] ?? bytes.length)))
  return chunks
}

/** The constants of HTTP/2's framing layer (RFC 9113, §4, §6 and §7). */

/** What a client sends before its first frame. */
export const preface: Buffer = Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n')

export const frameHeadBytes = 9
/** The default of SETTINGS_MAX_FRAME_SIZE. We neither send nor accept longer frames. */
export const payloadBytesMax = 16_384
/** The size of each flow-control window until a peer changes it. */
export const defaultWindowBytes = 65_535
export const windowBytesMax: number = 2 ** 31 - 1

export const frameTypes = {
  data: 0,
  headers: 1,
  priority: 2,
  reset: 3,
  settings: 4,
  pushPromise: 5,
  ping: 6,
  goAway: 7,
  windowUpdate: 8,
  continuation: 9,
} as const

export const frameFlags = {
  none: 0,
  ack: 0x1,
  endStream: 0x1,
  endHeaders: 0x4,
  padded: 0x8,
  priority: 0x20,
} as const

export const errorCodes = {
  none: 0,
  protocol: 1,
  internal: 2,
  flowControl: 3,
  streamClosed: 5,
  frameSize: 6,
  refusedStream: 7,
  compression: 9,
  enhanceYourCalm: 11,
} as const

export type ErrorName = keyof typeof errorCodes

/** A frame whose payload is `bytes[from, to)`. Most payloads are parsed in place, and need no view of their own. */
export interface Frame {
  readonly type: number
  readonly flags: number
  readonly streamId: number
  readonly bytes: Buffer
  readonly from: number
  readonly to: number
}

/** A mistake of the client that ends its connection (§5.4.1). */
export class ConnectionError extends Error {
  override readonly name = 'ConnectionError'
  readonly code: ErrorName

  constructor(code: ErrorName, message: string) {
    super(message)
    this.code = code
  }
}

/** @throws {ConnectionError} with this code and message, unless the condition holds. */
export function demand(condition: boolean, code: ErrorName, message: string): asserts condition {
  if (!condition) throw new ConnectionError(code, message)
}

/** Reads a stream ID or a window increment: four bytes, of which the first bit is reserved. */
export function readUint31(bytes: Buffer, at: number): number {
  return bytes.readInt32BE(at) & 0x7fff_ffff
}

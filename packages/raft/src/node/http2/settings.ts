/** The SETTINGS frame (RFC 9113, §6.5). */
import { demand, type Frame, payloadBytesMax, windowBytesMax } from './frames.ts'
import { limits } from './limits.ts'

const settingBytes = 6
const ids = {
  headerTableSize: 1,
  enablePush: 2,
  maxConcurrentStreams: 3,
  initialWindowSize: 4,
  maxFrameSize: 5,
  maxHeaderListSize: 6,
} as const

/** The settings of a client that matter to a server which never pushes, and sends only short frames. */
export interface ClientSettings {
  /** The least size that the frame names for the client's HPACK table. */
  readonly tableBytes: number
  readonly initialWindowBytes: number | undefined
}

/** The payload of the server's first frame. */
export const serverSettings: Buffer = Buffer.concat([
  encode(ids.maxConcurrentStreams, limits.streams),
  encode(ids.initialWindowSize, limits.streamWindowBytes),
  encode(ids.maxHeaderListSize, limits.headerBytes),
])

function encode(id: number, value: number): Buffer {
  const bytes = Buffer.alloc(settingBytes)
  bytes.writeUInt32BE(value, bytes.writeUInt16BE(id))
  return bytes
}

/** @throws {ConnectionError} if a value is out of range. */
export function parseSettings({ bytes, from, to }: Frame): ClientSettings {
  demand((to - from) % settingBytes === 0, 'frameSize', 'a setting has six bytes')
  let tableBytes = Number.POSITIVE_INFINITY
  let initialWindowBytes: number | undefined
  for (let at = from; at < to; at += settingBytes) {
    const id = bytes.readUInt16BE(at)
    const value = bytes.readUInt32BE(at + 2)
    if (id === ids.headerTableSize) tableBytes = Math.min(tableBytes, value)
    else if (id === ids.enablePush) demand(value <= 1, 'protocol', 'ENABLE_PUSH is 0 or 1')
    else if (id === ids.initialWindowSize) {
      demand(value <= windowBytesMax, 'flowControl', 'INITIAL_WINDOW_SIZE is too large')
      initialWindowBytes = value
    } else if (id === ids.maxFrameSize) {
      const isInRange = value >= payloadBytesMax && value < 2 ** 24
      demand(isInRange, 'protocol', 'MAX_FRAME_SIZE is out of range')
    }
  }
  return { tableBytes, initialWindowBytes }
}

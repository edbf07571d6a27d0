import { Packr } from 'msgpackr/pack'

// Without record extensions a frame is plain MessagePack, so any client can read it.
const packr = new Packr({ useRecords: false })

/** One message of the session protocol as one binary frame. */
export function encodeFrame(message: object): Uint8Array<ArrayBuffer> {
  return new Uint8Array(packr.pack(message))
}

/** Decodes a frame without validating it. Throws if the bytes are not one MessagePack value. */
export function decodeFrame(bytes: Uint8Array): unknown {
  return packr.unpack(bytes)
}

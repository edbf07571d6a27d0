import type { Field } from './field.ts'
import { contentOf } from './frame-reader.ts'
import { demand, type Frame, frameFlags, frameTypes } from './frames.ts'
import { HpackDecoder } from './hpack/decoder.ts'
import { limits } from './limits.ts'

/** The headers or trailers of a request. */
export interface HeaderBlock {
  readonly streamId: number
  readonly endsStream: boolean
  readonly fields: readonly Field[]
}

/** Joins a HEADERS frame with its CONTINUATION frames, and decodes them (RFC 9113, §4.3). */
export class HeaderBlocks {
  readonly #decoder = new HpackDecoder()
  #unfinished: { readonly first: Frame; readonly parts: Buffer[]; bytes: number } | undefined

  /** While this is true, every frame must be given to `add`. */
  get isUnfinished(): boolean {
    return this.#unfinished !== undefined
  }

  /** Returns the block that a frame completes. @throws {ConnectionError} */
  add(frame: Frame): HeaderBlock | undefined {
    if (this.#unfinished === undefined) {
      demand(frame.type === frameTypes.headers, 'protocol', 'CONTINUATION continues nothing')
      const first = contentOf(frame)
      if (endsHeaders(first)) return this.#decode(first)
      this.#unfinished = { first, parts: [copyOf(first)], bytes: first.to - first.from }
      return undefined
    }
    const { first, parts } = this.#unfinished
    const continues = frame.type === frameTypes.continuation && frame.streamId === first.streamId
    demand(continues, 'protocol', 'another frame interrupts a header block')
    const bytes = (this.#unfinished.bytes += frame.to - frame.from)
    const fits = bytes <= limits.headerBytes && parts.length < limits.headerFrames
    demand(fits, 'enhanceYourCalm', 'a header block is too long')
    parts.push(copyOf(frame))
    if (!endsHeaders(frame)) return undefined
    this.#unfinished = undefined
    return this.#decode({ ...first, bytes: Buffer.concat(parts), from: 0, to: bytes })
  }

  #decode({ streamId, flags, bytes, from, to }: Frame): HeaderBlock {
    const endsStream = (flags & frameFlags.endStream) !== 0
    return { streamId, endsStream, fields: this.#decoder.decode(bytes, from, to) }
  }
}

function endsHeaders({ flags }: Frame): boolean {
  return (flags & frameFlags.endHeaders) !== 0
}

function copyOf({ bytes, from, to }: Frame): Buffer {
  return Buffer.copyBytesFrom(bytes, from, to - from)
}

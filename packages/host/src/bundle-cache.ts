import { isBundle, type Message } from '@lockstep/process'
import { type Codec, EncodedValue } from './codec.ts'
import type { NumberedMessage } from './links/wire.ts'
import { isPlainData } from './plain-data.ts'

interface CachedBundle {
  readonly items: readonly object[]
  readonly bytes: Uint8Array
}

/** The cache size. Only a few new bundles appear while one is still being sent to peers and to the disk. */
const cachedMax = 4

/**
 * Caches the encodings of the last bundles (arrays of log entries in a message) that a node encoded or
 * decoded.
 *
 * A bundle that goes to several peers and to the disk is therefore encoded once. A bundle from a peer goes to
 * the disk with the bytes that arrived. If the peer uses another codec, the node encodes its bundles again.
 */
export class BundleCache {
  readonly #codec: Codec
  /** The oldest bundle is first. */
  readonly #cache: CachedBundle[] = []

  constructor(codec: Codec) {
    this.#codec = codec
  }

  /** Returns the bytes of these items as one array, if they are known. */
  bytesOf(items: readonly unknown[]): Uint8Array | undefined {
    return this.#cache.find((cached) => areSame(cached.items, items))?.bytes
  }

  /** Returns the messages with their bundles encoded, ready to be sent to a peer. */
  wrapAll(messages: readonly NumberedMessage[]): readonly NumberedMessage[] {
    return messages.map(([number, message]) => [number, this.#wrap(message)])
  }

  /**
   * Decodes the bundles in a message from a peer that uses this codec. Changes the message in
   * place. A bundle that cannot be decoded, or is not plain data, stays encoded.
   */
  unwrap(message: Message, codec: Codec): void {
    const fields = message as unknown as Record<string, unknown>
    for (const name in fields) {
      const field = fields[name]
      if (!(field instanceof EncodedValue)) continue
      const items = tryDecodeItems(field.bytes, codec)
      if (items === undefined) continue
      fields[name] = items
      if (codec === this.#codec) this.#remember(items, field.bytes)
    }
  }

  #wrap(message: Message): Message {
    let wrapped: Record<string, unknown> | undefined
    for (const name in message) {
      const field: unknown = message[name as keyof Message]
      if (!isBundle(field)) continue
      wrapped ??= { ...message }
      wrapped[name] = new EncodedValue(this.bytesOf(field) ?? this.#encode(field))
    }
    return (wrapped as unknown as Message | undefined) ?? message
  }

  #encode(items: readonly object[]): Uint8Array {
    const bytes = this.#codec.encode(items)
    this.#remember(items, bytes)
    return bytes
  }

  #remember(items: readonly object[], bytes: Uint8Array): void {
    if (this.#cache.length === cachedMax) this.#cache.shift()
    this.#cache.push({ items, bytes })
  }
}

function areSame(some: readonly unknown[], others: readonly unknown[]): boolean {
  return some.length === others.length && some.every((item, index) => item === others[index])
}

function tryDecodeItems(bytes: Uint8Array, codec: Codec): readonly object[] | undefined {
  try {
    const items = codec.decode(bytes)
    return Array.isArray(items) && isPlainData(items) ? items : undefined
  } catch {
    return undefined
  }
}

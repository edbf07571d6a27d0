import { messageLevelsMax, unreachable } from '@lockstep/process'
import { LockstepError } from '@lockstep/process/async'

/** The live host's size limit for one encoded value. */
export const encodedBytesMax: number = 8 << 20

/** Thrown for a value that the live host could not send or store. */
export class EncodingError extends LockstepError {
  constructor(reason: string) {
    super('cannot-encode', `a live host cannot encode this: ${reason}`, { kind: 'invalid' })
    this.name = 'EncodingError'
  }
}

/**
 * Copies data as a round trip through the live host's codec would.
 *
 * Lone surrogates, negative zero, array holes, maps, sets, functions and class instances do not survive, so a
 * run that depends on them diverges.
 *
 * @throws `EncodingError` for data that is too large or too deep, and for symbols.
 */
export function decodedCopy<Value>(value: Value): Value {
  return new Copy().of(value, 0) as Value
}

/** Copies one value and estimates its encoded size. */
class Copy {
  #bytes = 0

  of(value: unknown, depth: number): unknown {
    switch (typeof value) {
      case 'string':
        return this.#text(value)
      case 'number':
        this.#addBytes(Number.isInteger(value) && value >= -32 && value < 128 ? 1 : 5)
        return value === 0 ? 0 : value
      case 'bigint':
        this.#addBytes(9)
        if (BigInt.asIntN(64, value) !== value)
          throw new EncodingError('an integer of over 64 bits')
        return value
      case 'function':
        return undefined
      case 'symbol':
        throw new EncodingError('a symbol')
      case 'object':
        return value === null ? null : this.#object(value, depth + 1)
      case 'boolean':
      case 'undefined':
        this.#addBytes(1)
        return value
      default:
        return unreachable(value as never)
    }
  }

  #object(value: object, depth: number): unknown {
    if (depth > messageLevelsMax)
      throw new EncodingError(`data over ${messageLevelsMax} levels deep`)
    this.#addBytes(2)
    if (value instanceof Uint8Array) {
      this.#addBytes(value.length)
      return value.slice()
    }
    if (value instanceof Date) return new Date(value)
    if (Array.isArray(value) || value instanceof Set) {
      const items: unknown[] = []
      for (const item of value as Iterable<unknown>) items.push(this.of(item, depth))
      return items
    }
    const copy: Record<string, unknown> = {}
    if (value instanceof Map) {
      for (const [key, item] of value) copy[this.#key(String(key))] = this.of(item, depth)
    } else {
      const fields = value as Readonly<Record<string, unknown>>
      for (const key of Object.keys(fields)) copy[this.#key(key)] = this.of(fields[key], depth)
    }
    return copy
  }

  #key(key: string): string {
    // The codec renames this key to prevent prototype pollution.
    return this.#text(key === '__proto__' ? '__proto_' : key)
  }

  #text(text: string): string {
    let bytes = 1
    let hasSurrogates = false
    for (let i = 0; i < text.length; i++) {
      const unit = text.charCodeAt(i)
      const isSurrogate = unit >= 0xd800 && unit < 0xe000
      hasSurrogates ||= isSurrogate
      bytes += unit < 0x80 ? 1 : unit < 0x800 || isSurrogate ? 2 : 3
    }
    this.#addBytes(bytes)
    return hasSurrogates ? text.replace(/\p{Surrogate}/gu, '\ufffd') : text
  }

  #addBytes(bytes: number): void {
    this.#bytes += bytes
    if (this.#bytes > encodedBytesMax) throw new EncodingError(`over ${encodedBytesMax} bytes`)
  }
}

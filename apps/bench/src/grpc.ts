/** The fields of a protobuf message by number. Varints are bigints, and length-delimited fields are bytes. */
export type Fields = ReadonlyMap<number, bigint | Uint8Array>

/** Frames a request for gRPC: not compressed, with its length in four bytes. */
export function grpcFrame(message: Uint8Array): Buffer {
  const frame = Buffer.alloc(5 + message.length)
  frame.writeUInt32BE(message.length, 1)
  frame.set(message, 5)
  return frame
}

/** A protobuf field of bytes or text. */
export function bytesField(field: number, content: string | Uint8Array): Buffer {
  const bytes = typeof content === 'string' ? Buffer.from(content) : content
  return Buffer.concat([varint((field << 3) | 2), varint(bytes.length), bytes])
}

/** A protobuf field with a number or a flag. */
export function numberField(field: number, value: number | bigint): Buffer {
  return Buffer.concat([varint(field << 3), varint(value)])
}

/** Parses a message of varints and length-delimited fields. Throws a `RangeError` for any other field. */
export function fieldsOf(message: Uint8Array): Fields {
  const fields = new Map<number, bigint | Uint8Array>()
  let at = 0
  const number = (): bigint => {
    let value = 0n
    for (let shift = 0n; ; shift += 7n) {
      const byte = message[at++]
      if (byte === undefined) throw new RangeError('the message ends within a varint')
      value |= BigInt(byte & 0x7f) << shift
      if (byte < 0x80) return value
    }
  }
  while (at < message.length) {
    const tag = Number(number())
    if ((tag & 7) === 0) fields.set(tag >> 3, number())
    else if ((tag & 7) === 2) {
      const length = Number(number())
      fields.set(tag >> 3, message.subarray(at, at + length))
      at += length
    } else throw new RangeError(`field ${tag >> 3} has an unsupported wire type`)
  }
  return fields
}

function varint(value: number | bigint): Buffer {
  const bytes: number[] = []
  let left = BigInt(value)
  for (; left >= 0x80n; left >>= 7n) bytes.push(Number(left & 0x7fn) | 0x80)
  return Buffer.from([...bytes, Number(left)])
}

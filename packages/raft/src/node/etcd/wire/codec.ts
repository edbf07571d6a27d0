import { messageOf } from '@lockstep/process/async'
import protobuf from 'protobufjs/light.js'
import { invalid } from './status.ts'
import { enums, type Field, messages } from './table.ts'

const root = new protobuf.Root()
for (const [name, values] of Object.entries(enums)) {
  root.add(new protobuf.Enum(name, Object.fromEntries(values.map((value, id) => [value, id]))))
}
for (const [name, fields] of Object.entries(messages)) {
  root.add(protobuf.Type.fromJSON(name, descriptionOf(Object.entries(fields))))
}
root.resolveAll()

function descriptionOf(fields: readonly (readonly [string, Field])[]): protobuf.IType {
  const oneof = fields.filter(([, [, , kind]]) => kind === 'oneof').map(([name]) => name)
  const described = fields.map(([name, [id, type, kind]]): [string, protobuf.IField] => [
    name,
    kind === 'repeated' ? { id, type, rule: kind } : { id, type },
  ])
  return {
    fields: Object.fromEntries(described),
    ...(oneof.length > 0 && { oneofs: { choice: { oneof } } }),
  }
}

/** Encodes and decodes one message of the table as protobuf. */
export class Codec {
  readonly name: string
  readonly #type: protobuf.Type

  constructor(name: string) {
    this.name = name
    this.#type = root.lookupType(name)
  }

  /** A 64-bit integer may be given as a number or in decimal digits. */
  encode(message: object): Uint8Array {
    return this.#type.encode(message).finish()
  }

  /** @throws {StatusError} if the bytes are not such a message. */
  decode(bytes: Uint8Array): object {
    try {
      return this.#type.decode(bytes)
    } catch (error) {
      throw invalid(`the message is not a ${this.name}: ${messageOf(error)}`)
    }
  }

  /** A message as etcd's JSON gateway shows it: without defaults, and with strings for bytes, enums and numbers. */
  json(message: object): object {
    const withoutDefaults = this.#type.decode(this.encode(message))
    return this.#type.toObject(withoutDefaults, { longs: String, bytes: String, enums: String })
  }
}

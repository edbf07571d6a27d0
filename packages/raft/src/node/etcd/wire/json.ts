/** Reads the requests of etcd's JSON gateway, which follow protobuf's mapping to JSON. */
import { messageOf } from '@lockstep/process/async'
import { isRecord } from '@lockstep/process/validation'
import type { Codec } from './codec.ts'
import { invalid } from './status.ts'
import { enums, type Field, messages } from './table.ts'

/** Deeper than any transaction that the store accepts. */
const depthMax = 40

/**
 * Decodes a JSON document as a message. Unknown fields are ignored, as etcd ignores them.
 *
 * @throws {StatusError} with the path of a field that has the wrong type.
 */
export function decodeJson(codec: Codec, document: Buffer): object {
  const message = parseMessage(parseJson(document), codec.name, codec.name, 0)
  return codec.decode(codec.encode(message))
}

function parseJson(document: Buffer): unknown {
  try {
    return JSON.parse(document.toString())
  } catch (error) {
    throw invalid(`the body is not JSON: ${messageOf(error)}`)
  }
}

function parseMessage(given: unknown, type: string, path: string, depth: number): object {
  if (!isRecord(given)) throw invalid(`${path} must be an object`)
  if (depth > depthMax) throw invalid('the request is nested too deeply')
  const message: Record<string, unknown> = {}
  for (const [name, field] of Object.entries(messages[type] ?? {})) {
    const value = given[name] ?? given[camelCase(name)] ?? undefined
    if (value !== undefined) message[name] = parseField(value, field, `${path}.${name}`, depth)
  }
  return message
}

function camelCase(name: string): string {
  return name.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase())
}

function parseField(given: unknown, [, type, kind]: Field, path: string, depth: number): unknown {
  if (kind !== 'repeated') return parseValue(given, type, path, depth)
  if (!Array.isArray(given)) throw invalid(`${path} must be an array`)
  return given.map((one, at) => parseValue(one, type, `${path}[${at}]`, depth))
}

function parseValue(given: unknown, type: string, path: string, depth: number): unknown {
  if (type === 'int64' || type === 'uint64') return parseInteger(given, type, path)
  if (type === 'bytes') return parseBytes(given, path)
  if (type === 'bool') {
    if (typeof given === 'boolean') return given
    throw invalid(`${path} must be true or false`)
  }
  const names = enums[type]
  if (names === undefined) return parseMessage(given, type, path, depth + 1)
  const number = names.findIndex((name, at) => given === name || given === at)
  if (number < 0) throw invalid(`${path} must be one of ${names.join(', ')}`)
  return number
}

function parseInteger(given: unknown, type: 'int64' | 'uint64', path: string): string {
  const digits = typeof given === 'number' || typeof given === 'string' ? String(given) : ''
  const value = /^-?\d{1,20}$/.test(digits) ? BigInt(digits) : undefined
  const fitted = type === 'int64' ? BigInt.asIntN(64, value ?? 0n) : BigInt.asUintN(64, value ?? 0n)
  if (fitted !== value) throw invalid(`${path} must be an ${type}`)
  return String(value)
}

/** Node would skip what is not base64, and so store another key than the one that was meant. */
function parseBytes(given: unknown, path: string): Buffer {
  const digits = typeof given === 'string' ? given.replace(/[\r\n]/g, '') : '?'
  // Protobuf's mapping also allows the URL-safe alphabet, and no padding.
  const isWhole = digits.endsWith('=') ? digits.length % 4 === 0 : digits.length % 4 !== 1
  if (isWhole && /^[\w+/-]*={0,2}$/.test(digits)) return Buffer.from(digits, 'base64')
  throw invalid(`${path} must be base64`)
}

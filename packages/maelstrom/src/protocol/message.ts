/** Maelstrom's messages: one JSON object on each line, with `src`, `dest` and `body`. */
import { type Message, messageLevelsMax, type NodeId } from '@lockstep/process'
import { isObject, isTooDeep, type Json, type JsonObject, jsonText, parseJson } from './json.ts'

/** The body of a request or a reply. */
export interface Body extends JsonObject {
  readonly type: string
}

export interface Envelope {
  readonly src: NodeId
  readonly dest: NodeId
  readonly body: JsonObject
  readonly id?: Json
}

/** A server's line on the simulator's network. It is delivered as it was printed, so nothing in it is rounded. */
export interface LinePacket extends Message {
  readonly line: string
  /** The `in_reply_to` of a line to a client. */
  readonly re?: number
}

/** A client's request on the simulator's network. The client's port adds `id`, which becomes the `msg_id`. */
interface RequestPacket extends Message {
  readonly body: Body
  readonly id: number
}

export type Packet = LinePacket | RequestPacket

const typeLengthMax = 64

/** Parses a line that a node printed. If it is invalid, returns the problem as a clause to follow 'The line'. */
export function readEnvelope(line: string): Envelope | string {
  let parsed: unknown
  try {
    parsed = JSON.parse(line)
  } catch {
    if (line.startsWith('\uFEFF')) return 'begins with a byte order mark (print UTF-8 without one)'
    if (/^\s*\{\s*['\w]/.test(line)) {
      return 'is not JSON, whose keys are in double quotes (print it with a JSON library)'
    }
    return line.trimStart().startsWith('{')
      ? 'is not one JSON object (print each message on a line of its own, without indentation)'
      : 'is not JSON (logs belong on stderr)'
  }
  if (!isObject(parsed)) return 'is not a JSON object (logs belong on stderr)'
  if (typeof parsed['dest'] !== 'string') return 'has no string "dest" (logs belong on stderr)'
  if (typeof parsed['src'] !== 'string') return 'has no string "src"'
  if (!isObject(parsed['body'])) return 'has no object "body"'
  if (isTooDeep(parsed)) return `has more than ${messageLevelsMax} levels`
  return parsed as unknown as Envelope
}

/** Parses a line that `readEnvelope` accepted, with exact integers. */
export function exactEnvelope(line: string): Envelope {
  return parseJson(line) as unknown as Envelope
}

/** The name of a message in the trace. Messages between nodes need no type. */
export function typeOf({ type }: JsonObject): string {
  return typeof type === 'string' ? type.slice(0, typeLengthMax) : 'message'
}

/**
 * Serializes a message from a client or a service. Maelstrom numbers all messages, and some programs require
 * that `id`.
 */
export function lineOf(id: number, src: NodeId, dest: NodeId, body: JsonObject): string {
  const [from, to] = [JSON.stringify(src), JSON.stringify(dest)]
  return `{"id":${id},"src":${from},"dest":${to},"body":${jsonText(body)}}`
}

/** Adds an `id` to a node's line, unless it has one. */
export function withId(id: number, line: string, envelope: Envelope): string {
  return envelope.id === undefined ? `{"id":${id},${line.trimStart().slice(1)}` : line
}

export function isClient(id: NodeId): boolean {
  return /^c\d+$/.test(id)
}

/** The error codes that the services use. */
export const errorCodes = {
  notSupported: 10,
  malformedRequest: 12,
  keyDoesNotExist: 20,
  preconditionFailed: 22,
} as const

/** Whether an error code guarantees that the request had no effect. */
export function isDefinite(code: Json | undefined): boolean {
  return typeof code === 'number' && [1, 10, 11, 12, 14, 20, 21, 22, 30].includes(code)
}

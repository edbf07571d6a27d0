import { type Message, messageLevelsMax, type NodeId, type Shapes } from '@lockstep/process'
import type { OptionRule } from '@lockstep/process/async'
import * as v from 'valibot'
import { type Codec, plain, ShapesSchema } from '../codec.ts'
import { isPlainData } from '../plain-data.ts'

/**
 * The version of the protocol between nodes, clients and control. All frames are binary WebSocket messages in
 * msgpack.
 *
 * 1. The side that dials sends `Hello`.
 * 2. With a secret, the other side sends a `Challenge` and gets a `Proof` (see `secret.ts`).
 * 3. The other side responds with `Welcome`, or `Refused` and closes.
 * 4. From then on the link carries frames. A frame is an array of `[number, message]`, where `number` is the
 *    sender's count of its messages.
 *
 * After the welcome, both sides send WebSocket pings (see `connection.ts`).
 *
 * Frames use the shapes that the hello or the welcome named. A bundle within a message is an extension of
 * type 1, and its bytes are a document of their own.
 *
 * A link between nodes carries frames one way only, from the dialler. A client gets its replies on the link
 * that it dialled, or an `Unanswered` for a reply that cannot be sent. A control link carries requests and
 * responses instead (see `control/protocol.ts`).
 */
export const wireVersion = 3

/** The close code of a node that shuts down gracefully. */
export const goodbyeCode = 1001

/** The path for peers and clients, and the path for control. */
export const linkPath = '/link'
export const controlPath = '/control'

const nameLengthMax = 200
const name = v.pipe(v.string(), v.minLength(1), v.maxLength(nameLengthMax))

/** Validates the name of a cluster, node or client. With any other, every handshake would fail. */
export const nameRule: OptionRule = (given) =>
  given === undefined || v.is(name, given)
    ? undefined
    : `a string of 1 to ${nameLengthMax} characters`

const nonce = v.pipe(v.string(), v.minLength(16), v.maxLength(100))
const proof = v.pipe(v.string(), v.maxLength(100))

/** The first frame on a link, sent by the side that dials. */
export type Hello =
  | {
      readonly type: 'hello'
      readonly version: number
      readonly role: 'peer' | 'client'
      readonly cluster: string
      readonly id: NodeId
      /** The node that the dialler wants to reach. Another node may have taken over the address. */
      readonly to: NodeId
      /** The address of a peer that joined later. A node that missed this can dial back. */
      readonly address?: string
      /** The boot ID of a peer, as in its `Welcome`. */
      readonly bootId?: string
      /** The shapes that encode the dialler's frames. */
      readonly shapes?: Shapes
      /** A random string, unique to this link. Only a dialler with a secret sends one. */
      readonly nonce?: string
    }
  | {
      readonly type: 'hello'
      readonly version: number
      readonly role: 'control'
      readonly cluster: string
      readonly nonce?: string
    }
export const HelloSchema: v.GenericSchema<Hello> = v.variant('role', [
  v.object({
    type: v.literal('hello'),
    version: v.number(),
    role: v.picklist(['peer', 'client']),
    cluster: name,
    id: name,
    to: name,
    address: v.exactOptional(v.pipe(v.string(), v.maxLength(300))),
    bootId: v.exactOptional(name),
    shapes: v.exactOptional(ShapesSchema),
    nonce: v.exactOptional(nonce),
  }),
  v.object({
    type: v.literal('hello'),
    version: v.number(),
    role: v.literal('control'),
    cluster: name,
    nonce: v.exactOptional(nonce),
  }),
])

/** The response to a valid hello, if the node has a secret. The dialler must prove that it knows the secret too. */
export interface Challenge {
  readonly type: 'challenge'
  readonly id: NodeId
  /** A random string, unique to this link. */
  readonly nonce: string
}
export const ChallengeSchema: v.GenericSchema<Challenge> = v.object({
  type: v.literal('challenge'),
  id: name,
  nonce,
})

/** The response to a challenge. */
export interface Proof {
  readonly type: 'proof'
  readonly proof: string
}
export const ProofSchema: v.GenericSchema<Proof> = v.object({ type: v.literal('proof'), proof })

/** The response to an accepted hello. */
export interface Welcome {
  readonly type: 'welcome'
  readonly id: NodeId
  readonly incarnation: number
  /**
   * A random ID of this incarnation. Its number is not enough, because that starts again on an empty disk. A
   * node of an earlier release sends none.
   */
  readonly bootId?: string
  /** The shapes that encode the frames to a client. */
  readonly shapes?: Shapes
  /** The proof that the node knows the secret, if it has one. */
  readonly proof?: string
}
export const WelcomeSchema: v.GenericSchema<Welcome> = v.object({
  type: v.literal('welcome'),
  id: v.string(),
  incarnation: v.number(),
  bootId: v.exactOptional(name),
  shapes: v.exactOptional(ShapesSchema),
  proof: v.exactOptional(proof),
})

/** Why a link was refused. */
export type RefusalCode =
  | 'malformed'
  | 'too-large'
  | 'wrong-version'
  | 'wrong-cluster'
  | 'wrong-node'
  | 'wrong-role'
  | 'id-taken'
  | 'too-many-links'
  | 'secret-needed'
  | 'no-secret'
  | 'wrong-secret'
  | 'unproven'
  | 'bad-tls'

/** The last frame before a refused link is closed. `text` says how to fix the cause. */
export interface Refused {
  readonly type: 'refused'
  readonly code: RefusalCode
  readonly text: string
}

/** Accepts a `Refused` of any code, because a newer node may know more codes. */
export const RefusedSchema: v.GenericSchema<Omit<Refused, 'code'> & { readonly code: string }> =
  v.object({ type: v.literal('refused'), code: v.string(), text: v.string() })

/** Tells a client that the reply to request `re` could not be sent, so that it need not wait for its timeout. */
export interface Unanswered extends Message {
  readonly type: 'lockstep:unanswered'
  readonly re: number
}

/** The notice for an unsendable reply; `undefined` for other messages, which no call awaits. */
export function unanswered(reply: Message): Unanswered | undefined {
  return 're' in reply && typeof reply.re === 'number'
    ? { type: 'lockstep:unanswered', re: reply.re }
    : undefined
}
export function isUnanswered(message: Message): message is Unanswered {
  return message.type === 'lockstep:unanswered'
}

/** A message with its sender's message number. */
export type NumberedMessage = readonly [number: number, message: Message]

/** Decodes bytes. Returns `undefined` if they are not msgpack. */
export function tryDecode(bytes: Uint8Array, codec: Codec = plain): unknown {
  try {
    return codec.decode(bytes)
  } catch {
    return undefined
  }
}

/**
 * Returns the messages of a frame, or an error message. Checked by hand instead of by a schema, because every
 * message passes here.
 */
export function readMessages(frame: unknown): readonly NumberedMessage[] | string {
  if (!Array.isArray(frame)) return 'a frame must be an array'
  for (const item of frame) {
    if (!Array.isArray(item) || item.length !== 2)
      return 'a frame must hold pairs of number and message'
    const [number, message]: readonly unknown[] = item
    if (!Number.isSafeInteger(number)) return 'the number of a message must be an integer'
    if (typeof message !== 'object' || message === null) return 'a message must be an object'
    if (!('type' in message) || typeof message.type !== 'string')
      return 'the type of a message must be a string'
    if (!isPlainData(message))
      return `a message must be plain data with at most ${messageLevelsMax} levels`
  }
  return frame as readonly NumberedMessage[]
}

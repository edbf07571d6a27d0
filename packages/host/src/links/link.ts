import type { KeyObject } from 'node:crypto'
import type { Message, Milliseconds } from '@lockstep/process'
import { backoffMs, type BackoffOptions } from '@lockstep/process/async'
import * as v from 'valibot'
import { WebSocket } from 'ws'
import { type Codec, codecOf, plain } from '../codec.ts'
import type { Turn } from '../turn.ts'
import { Connection, type ConnectionEnd, socketOptions } from './connection.ts'
import { hangUp } from './hang-up.ts'
import { type OnDropped, Outbox, type OutboxLimits } from './outbox.ts'
import { DiallerHandshake, unprovenWelcome } from './secret.ts'
import {
  type Credentials,
  dialledUrl,
  tlsFailureOf,
  uncertified,
  uncertifiedStatus,
} from './tls.ts'
import {
  type Hello,
  type NumberedMessage,
  RefusedSchema,
  readMessages,
  tryDecode,
  type Welcome,
  WelcomeSchema,
} from './wire.ts'

/** How a connection of a link ended. It is `unreached` if it never got a welcome. */
export type LinkEnd = ConnectionEnd | 'unreached'

/** How the dialling side introduces itself. */
export interface Introduction {
  readonly hello: Hello
  /** The secret that the other side must know, if there is one. */
  readonly secret: KeyObject | undefined
  /** The certificates, if the link uses TLS. */
  readonly credentials?: Credentials | undefined
}

/** The limits of a link. */
export interface LinkLimits extends OutboxLimits {
  /** How long the connection may take, and then how long the welcome may take. */
  readonly handshakeMs: Milliseconds
  /** How long a connection may carry no sign of life. */
  readonly silenceMs: Milliseconds
}

/** The reports of a link to its owner. */
export interface LinkEvents {
  /** Messages came back over the link. Only clients get any. */
  onMessages(messages: readonly NumberedMessage[]): void
  /** Prepares messages for a frame. Without this function they are sent unchanged. */
  prepared?(messages: readonly NumberedMessage[]): readonly NumberedMessage[]
  /** A frame with this many messages was sent. */
  onSent(messages: number, bytes: number): void
  /** A message will not arrive. */
  readonly onDropped: OnDropped
  /** The other side accepted the connection. */
  onUp(): void
  /**
   * The connection closed or could not be made. Requests that were sent over it stay without an
   * answer.
   */
  onDown(how: LinkEnd): void
  /**
   * The other side refused the link and said why, or did not prove that it knows the secret. The
   * link tries again later.
   */
  onRefused(code: string, text: string): void
}

/** The pauses between the attempts to reach a peer. */
export const redials: BackoffOptions = { firstMs: 10, longestMs: 1_000 }

/**
 * A connection that this side dials, and dials again when it breaks or falls silent.
 *
 * The pause between attempts doubles up to one second, with jitter.
 *
 * During an attempt messages wait, up to the limit. Between attempts they are dropped as
 * `receiver-down`: protocols repeat their messages, so a queue of old ones has no use.
 */
export class Link {
  readonly url: string
  readonly #introduction: Introduction
  readonly #limits: LinkLimits
  readonly #events: LinkEvents
  readonly #codec: Codec
  readonly #outbox: Outbox
  #connection: Connection | undefined
  /** The incarnation of the other side that was heard of last. */
  #bootId: string | undefined
  #shaking: DiallerHandshake | undefined
  /** The codec of the other side. */
  #theirs: Codec = plain
  #welcomed = false
  #held: (readonly [frame: Uint8Array, messages: number])[] = []
  #heldBytes = 0
  #attempts = 0
  #retry: NodeJS.Timeout | undefined
  #handshake: NodeJS.Timeout | undefined
  #closed = false

  constructor(
    url: string,
    introduction: Introduction,
    limits: LinkLimits,
    turn: Turn,
    events: LinkEvents,
  ) {
    this.url = url
    this.#introduction = introduction
    this.#limits = limits
    this.#events = events
    const { hello } = introduction
    this.#codec = codecOf(hello.role === 'control' ? [] : hello.shapes)
    const sink = {
      write: (frame: Uint8Array, messages: number): void => this.#write(frame, messages),
      prepared: (messages: readonly NumberedMessage[]) => events.prepared?.(messages) ?? messages,
      waitingBytes: (): number => this.#heldBytes + (this.#connection?.socket.bufferedAmount ?? 0),
      codec: this.#codec,
      turn,
      stage: 'links' as const,
    }
    this.#outbox = new Outbox(sink, limits, events.onDropped)
    this.#dial()
  }

  send(number: number, message: Message): void {
    if (this.#connection === undefined) this.#events.onDropped(message, number, 'receiver-down')
    else this.#outbox.push(number, message)
  }

  /**
   * The other side has just dialled this one, so it runs. Dials now instead of after the pause.
   *
   * If it is a new incarnation, a connection that seems up leads to its predecessor, and an attempt
   * that hangs may go to an address that the predecessor had. Both are given up.
   */
  greeted(bootId: string | undefined): void {
    const isNew = bootId !== undefined && bootId !== this.#bootId
    this.#bootId = bootId
    const attempt = this.#connection
    if (isNew && this.#welcomed) this.#drop('broken')
    else if (isNew && attempt?.socket.readyState === WebSocket.CONNECTING) {
      this.#connection = undefined
      attempt.cut()
    }
    if (this.#connection === undefined && !this.#closed) this.#dial()
  }

  /** The connection, if it is up. */
  get established(): Connection | undefined {
    return this.#welcomed ? this.#connection : undefined
  }

  /** Closes the link for good and drops the waiting messages. */
  close(): void {
    this.#closed = true
    clearTimeout(this.#retry)
    const connection = this.#connection
    this.#drop('goodbye')
    connection?.heal()
  }

  #dial(): void {
    clearTimeout(this.#retry)
    clearTimeout(this.#handshake)
    const { handshakeMs, messageBytesMax } = this.#limits
    const { hello, secret, credentials } = this.#introduction
    const socket = new WebSocket(dialledUrl(this.url, credentials), {
      ...socketOptions,
      ...credentials?.(),
      maxPayload: messageBytesMax,
      handshakeTimeout: handshakeMs,
    })
    const connection: Connection = new Connection(socket, {
      onFrame: (bytes) => {
        if (connection === this.#connection) this.#receive(connection, bytes)
      },
      onEnd: (how) => {
        if (connection !== this.#connection) return
        this.#drop(how)
        this.#redial()
      },
    })
    this.#connection = connection
    const shaking = new DiallerHandshake(hello, secret)
    this.#shaking = shaking
    // ws limits the time for the WebSocket handshake. This timer limits the time for the welcome
    // after it.
    this.#handshake = setTimeout(() => socket.terminate(), 2 * handshakeMs)
    socket.on('open', () => connection.send(plain.encode(shaking.hello)))
    socket.on('error', (error) => {
      const text = tlsFailureOf(error)
      if (text !== undefined) this.#events.onRefused('bad-tls', text)
    })
    socket.on('unexpected-response', (_, { statusCode = 0 }) => {
      // A proxy answers from 500 on while the node behind it is down.
      if (statusCode === uncertifiedStatus && credentials !== undefined) {
        this.#events.onRefused('bad-tls', uncertified)
      } else if (statusCode < 500) {
        const text = `the address answers with HTTP status ${statusCode}: see that its port and its path are right`
        this.#events.onRefused('not-a-node', text)
      }
      socket.terminate()
    })
  }

  #redial(): void {
    if (this.#closed) return
    const pauseMs = backoffMs(redials, this.#attempts++, Math.random())
    this.#retry = setTimeout(() => this.#dial(), pauseMs)
  }

  #receive(connection: Connection, bytes: Uint8Array): void {
    const frame = tryDecode(bytes, this.#theirs)
    if (this.#welcomed && Array.isArray(frame)) {
      const messages = readMessages(frame)
      if (typeof messages === 'string') connection.socket.close(1007, messages)
      else this.#events.onMessages(messages)
    } else if (v.is(RefusedSchema, frame)) this.#events.onRefused(frame.code, frame.text)
    else if (!this.#welcomed) this.#shake(connection, frame)
    else connection.socket.close(1002, 'frames were expected')
  }

  /**
   * Goes on with the handshake. No message leaves before the other side has proven that it knows
   * the secret.
   */
  #shake(connection: Connection, frame: unknown): void {
    const proof = this.#shaking?.answer(frame)
    if (proof !== undefined) connection.send(plain.encode(proof))
    else if (!v.is(WelcomeSchema, frame)) connection.socket.close(1002, 'a welcome was expected')
    else if (this.#shaking?.isProven(frame) === true) this.#welcome(connection, frame)
    else {
      this.#events.onRefused('unproven', unprovenWelcome)
      connection.socket.close(1008, 'unproven')
    }
  }

  #welcome(connection: Connection, { shapes, bootId }: Welcome): void {
    clearTimeout(this.#handshake)
    connection.watch(this.#limits.silenceMs)
    this.#bootId = bootId
    this.#theirs = codecOf(shapes)
    this.#welcomed = true
    this.#attempts = 0
    const held = this.#held
    this.#held = []
    this.#heldBytes = 0
    for (const [frame, messages] of held) this.#write(frame, messages)
    this.#events.onUp()
  }

  #write(frame: Uint8Array, messages: number): void {
    const connection = this.#connection
    if (connection === undefined) return
    if (this.#welcomed) {
      if (!connection.isOpen) return
      connection.send(frame)
      this.#events.onSent(messages, frame.length)
    } else {
      this.#held.push([frame, messages])
      this.#heldBytes += frame.length
    }
  }

  #drop(how: LinkEnd): void {
    clearTimeout(this.#handshake)
    const socket = this.#connection?.socket
    const wasUp = this.#welcomed
    this.#connection = undefined
    this.#shaking = undefined
    this.#welcomed = false
    this.#theirs = plain
    if (socket !== undefined && how !== 'silent') hangUp(socket)
    this.#outbox.clear('receiver-down')
    for (const [frame] of this.#held.splice(0)) {
      const messages = readMessages(tryDecode(frame, this.#codec))
      if (typeof messages === 'string') continue
      for (const [number, message] of messages)
        this.#events.onDropped(message, number, 'receiver-down')
    }
    this.#heldBytes = 0
    this.#events.onDown(wasUp ? how : 'unreached')
  }
}

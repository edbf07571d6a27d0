import type { KeyObject } from 'node:crypto'
import type { Message, Milliseconds } from '@lockstep/process'
import { backoffMs, type BackoffOptions } from '@lockstep/process/async'
import * as v from 'valibot'
import { WebSocket } from 'ws'
import { type Codec, codecOf, plain } from '../codec.ts'
import type { Turn } from '../turn.ts'
import { Connection, type ConnectionEnd, socketOptions } from './connection.ts'
import { closeGracefully } from './graceful-close.ts'
import { type OnDropped, Outbox, type OutboxLimits } from './outbox.ts'
import { DiallerHandshake, unprovenWelcome } from './secret.ts'
import {
  certificateRequired,
  certificateRequiredStatus,
  type Credentials,
  dialledUrl,
  tlsFailureOf,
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

/** How a connection of a link ended. `unreached` means that its handshake never completed. */
export type LinkEnd = ConnectionEnd | 'unreached'

/** The dialler's identity and credentials. */
export interface DialOptions {
  readonly hello: Hello
  /** The secret that the other side must know, if there is one. */
  readonly secret: KeyObject | undefined
  /** The certificates, if the link uses TLS. */
  readonly credentials?: Credentials | undefined
}

export interface LinkLimits extends OutboxLimits {
  /** The timeout for connecting, and again for the welcome. */
  readonly handshakeMs: Milliseconds
  /** The heartbeat timeout. */
  readonly silenceMs: Milliseconds
}

export interface LinkEvents {
  /** Messages came back over the link. Only clients get any. */
  onMessages(messages: readonly NumberedMessage[]): void
  /** Prepares messages for a frame. Without this function they are sent unchanged. */
  prepare?(messages: readonly NumberedMessage[]): readonly NumberedMessage[]
  /** A frame with this many messages was sent. */
  onSent(messages: number, bytes: number): void
  /** A message will not arrive. */
  readonly onDropped: OnDropped
  /** The other side accepted the connection. */
  onUp(): void
  /** The connection closed or could not be made. In-flight requests get no response. */
  onDown(how: LinkEnd): void
  /** The other side rejected the link, or failed to authenticate. The link retries later. */
  onRefused(code: string, text: string): void
}

/** The backoff between connection attempts. */
export const redialBackoff: BackoffOptions = { firstMs: 10, longestMs: 1_000 }

/**
 * An outbound connection that reconnects when it breaks or times out.
 *
 * The backoff doubles up to one second, with jitter.
 *
 * During an attempt, messages are queued up to the limit. Between attempts they are dropped as
 * `receiver-down`: protocols retransmit, so stale messages are useless.
 */
export class Link {
  readonly url: string
  readonly #dialOptions: DialOptions
  readonly #limits: LinkLimits
  readonly #events: LinkEvents
  readonly #codec: Codec
  readonly #outbox: Outbox
  #connection: Connection | undefined
  /** The last known boot ID of the other side. */
  #bootId: string | undefined
  #handshake: DiallerHandshake | undefined
  #remoteCodec: Codec = plain
  #isEstablished = false
  #queued: (readonly [frame: Uint8Array, messages: number])[] = []
  #queuedBytes = 0
  #attempts = 0
  #retry: NodeJS.Timeout | undefined
  #handshakeTimer: NodeJS.Timeout | undefined
  #closed = false

  constructor(
    url: string,
    dialOptions: DialOptions,
    limits: LinkLimits,
    turn: Turn,
    events: LinkEvents,
  ) {
    this.url = url
    this.#dialOptions = dialOptions
    this.#limits = limits
    this.#events = events
    const { hello } = dialOptions
    this.#codec = codecOf(hello.role === 'control' ? [] : hello.shapes)
    const sink = {
      write: (frame: Uint8Array, messages: number): void => this.#write(frame, messages),
      prepare: (messages: readonly NumberedMessage[]) => events.prepare?.(messages) ?? messages,
      bufferedBytes: (): number =>
        this.#queuedBytes + (this.#connection?.socket.bufferedAmount ?? 0),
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
   * The peer has just dialled this node, so it is up. Reconnects now, skipping the backoff.
   *
   * If it is a new incarnation, an established connection leads to its predecessor, and a hanging attempt may
   * target the predecessor's address. Both are abandoned.
   */
  onPeerHello(bootId: string | undefined): void {
    const isNew = bootId !== undefined && bootId !== this.#bootId
    this.#bootId = bootId
    const attempt = this.#connection
    if (isNew && this.#isEstablished) this.#drop('broken')
    else if (isNew && attempt?.socket.readyState === WebSocket.CONNECTING) {
      this.#connection = undefined
      attempt.terminate()
    }
    if (this.#connection === undefined && !this.#closed) this.#dial()
  }

  /** The connection, if it is up. */
  get established(): Connection | undefined {
    return this.#isEstablished ? this.#connection : undefined
  }

  /** Closes the link permanently, and drops the queued messages. */
  close(): void {
    this.#closed = true
    clearTimeout(this.#retry)
    const connection = this.#connection
    this.#drop('goodbye')
    connection?.heal()
  }

  #dial(): void {
    clearTimeout(this.#retry)
    clearTimeout(this.#handshakeTimer)
    const { handshakeMs, messageBytesMax } = this.#limits
    const { hello, secret, credentials } = this.#dialOptions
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
    const handshake = new DiallerHandshake(hello, secret)
    this.#handshake = handshake
    // ws limits the time for the WebSocket handshake. This timer limits the time for the welcome
    // after it.
    this.#handshakeTimer = setTimeout(() => socket.terminate(), 2 * handshakeMs)
    socket.on('open', () => connection.send(plain.encode(handshake.hello)))
    socket.on('error', (error) => {
      const text = tlsFailureOf(error)
      if (text !== undefined) this.#events.onRefused('bad-tls', text)
    })
    socket.on('unexpected-response', (_, { statusCode = 0 }) => {
      // A proxy responds with 5xx while the node behind it is down.
      if (statusCode === certificateRequiredStatus && credentials !== undefined) {
        this.#events.onRefused('bad-tls', certificateRequired)
      } else if (statusCode < 500) {
        const text = `the address answers with HTTP status ${statusCode}: see that its port and its path are right`
        this.#events.onRefused('not-a-node', text)
      }
      socket.terminate()
    })
  }

  #redial(): void {
    if (this.#closed) return
    const pauseMs = backoffMs(redialBackoff, this.#attempts++, Math.random())
    this.#retry = setTimeout(() => this.#dial(), pauseMs)
  }

  #receive(connection: Connection, bytes: Uint8Array): void {
    const frame = tryDecode(bytes, this.#remoteCodec)
    if (this.#isEstablished && Array.isArray(frame)) {
      const messages = readMessages(frame)
      if (typeof messages === 'string') connection.socket.close(1007, messages)
      else this.#events.onMessages(messages)
    } else if (v.is(RefusedSchema, frame)) this.#events.onRefused(frame.code, frame.text)
    else if (!this.#isEstablished) this.#onHandshakeFrame(connection, frame)
    else connection.socket.close(1002, 'frames were expected')
  }

  /** Continues the handshake. No message is sent before the other side has authenticated. */
  #onHandshakeFrame(connection: Connection, frame: unknown): void {
    const proof = this.#handshake?.respond(frame)
    if (proof !== undefined) connection.send(plain.encode(proof))
    else if (!v.is(WelcomeSchema, frame)) connection.socket.close(1002, 'a welcome was expected')
    else if (this.#handshake?.isProven(frame) === true) this.#welcome(connection, frame)
    else {
      this.#events.onRefused('unproven', unprovenWelcome)
      connection.socket.close(1008, 'unproven')
    }
  }

  #welcome(connection: Connection, { shapes, bootId }: Welcome): void {
    clearTimeout(this.#handshakeTimer)
    connection.startHeartbeat(this.#limits.silenceMs)
    this.#bootId = bootId
    this.#remoteCodec = codecOf(shapes)
    this.#isEstablished = true
    this.#attempts = 0
    const queued = this.#queued
    this.#queued = []
    this.#queuedBytes = 0
    for (const [frame, messages] of queued) this.#write(frame, messages)
    this.#events.onUp()
  }

  #write(frame: Uint8Array, messages: number): void {
    const connection = this.#connection
    if (connection === undefined) return
    if (this.#isEstablished) {
      if (!connection.isOpen) return
      connection.send(frame)
      this.#events.onSent(messages, frame.length)
    } else {
      this.#queued.push([frame, messages])
      this.#queuedBytes += frame.length
    }
  }

  #drop(how: LinkEnd): void {
    clearTimeout(this.#handshakeTimer)
    const socket = this.#connection?.socket
    const wasUp = this.#isEstablished
    this.#connection = undefined
    this.#handshake = undefined
    this.#isEstablished = false
    this.#remoteCodec = plain
    if (socket !== undefined && how !== 'silent') closeGracefully(socket)
    this.#outbox.clear('receiver-down')
    for (const [frame] of this.#queued.splice(0)) {
      const messages = readMessages(tryDecode(frame, this.#codec))
      if (typeof messages === 'string') continue
      for (const [number, message] of messages)
        this.#events.onDropped(message, number, 'receiver-down')
    }
    this.#queuedBytes = 0
    this.#events.onDown(wasUp ? how : 'unreached')
  }
}

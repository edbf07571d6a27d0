import type { Milliseconds, NodeId } from '@lockstep/process'
import { checkOptions, guarded } from '@lockstep/process/async'
import * as v from 'valibot'
import { WebSocket } from 'ws'
import { plain } from '../codec.ts'
import { badLimit, HostError } from '../host-error.ts'
import { Connection, type ConnectionEnd, socketOptions } from '../links/connection.ts'
import { closeGracefully } from '../links/graceful-close.ts'
import { limitRules, limitsOf } from '../links/limits.ts'
import { DiallerHandshake, secretKey, unprovenWelcome } from '../links/secret.ts'
import {
  certificateRequired,
  certificateRequiredStatus,
  credentialsOf,
  dialledUrl,
  tlsFailureOf,
  type TlsOptions,
  tlsRule,
} from '../links/tls.ts'
import {
  controlPath,
  type Hello,
  RefusedSchema,
  tryDecode,
  type Welcome,
  WelcomeSchema,
  wireVersion,
} from '../links/wire.ts'
import type { NodeFault } from '../node-fault.ts'
import type { EventListener, HostEvent } from '../tracer.ts'
import { ControlResponseSchema, type NodeState } from './protocol.ts'

/**
 * Watches and controls a running node.
 *
 * Requests reject with a `HostError`: `refused` if the node rejects the request, `unreachable` if the
 * connection broke or timed out before the response.
 */
export interface Control extends AsyncDisposable {
  /** The ID of the connected node. */
  readonly id: NodeId
  readonly incarnation: number
  /** Resolves when the connection has closed, for whatever reason. */
  readonly closed: Promise<void>
  /** Subscribes to all future events, replacing any earlier listener. */
  onEvents(listener: EventListener): void
  look(): Promise<NodeState>
  /** The parts of the process's `backup()`. Read one backup at a time. */
  backup(): AsyncIterable<unknown>
  fault(fault: NodeFault): Promise<void>
  setPeers(peers: Readonly<Record<NodeId, string>>): Promise<void>
  close(): Promise<void>
}

const handshakeTimeoutMs = 10_000

interface PendingRequest {
  resolve(value: unknown): void
  reject(error: HostError): void
}

/**
 * Connects to the control path of a node. `url` is the address that peers use, and `secret` is the secret of
 * the cluster, if it has one. `silenceMs` is the heartbeat timeout, 8,000 by default.
 *
 * @throws `HostError` with code `refused`, `unreachable`, `bad-limit` or `bad-tls`.
 */
export function connectControl(
  url: string,
  cluster: string,
  secret?: string,
  options: { readonly silenceMs?: Milliseconds; readonly tls?: TlsOptions | undefined } = {},
): Promise<Control> {
  return connectControlUntil(undefined, url, cluster, secret, options)
}

/** Like `connectControl`, but `signal` terminates the connection, during the handshake or after it. */
export async function connectControlUntil(
  signal: AbortSignal | undefined,
  ...[url, cluster, secret, options = {}]: Parameters<typeof connectControl>
): Promise<Control> {
  checkOptions(options, { silenceMs: limitRules.silenceMs, tls: tlsRule }, badLimit)
  const { silenceMs } = limitsOf(options)
  const hello: Hello = { type: 'hello', version: wireVersion, role: 'control', cluster }
  const handshake = new DiallerHandshake(hello, secretKey(secret))
  const credentials = options.tls && credentialsOf(options.tls)
  const dialled = dialledUrl(new URL(controlPath, url), credentials)
  const socket = new WebSocket(dialled, { ...socketOptions, ...credentials?.() })
  // A paused process accepts connections but never responds.
  const timer = setTimeout(() => socket.terminate(), handshakeTimeoutMs)
  signal?.addEventListener('abort', () => socket.terminate())
  return new Promise<Control>((resolve, reject) => {
    let link: ControlLink | undefined
    const onHandshakeFrame = (frame: unknown): void => {
      const proof = handshake.respond(frame)
      if (proof !== undefined) return connection.send(plain.encode(proof))
      if (v.is(WelcomeSchema, frame) && handshake.isProven(frame)) {
        connection.startHeartbeat(silenceMs)
        link = new ControlLink(connection, frame)
        return resolve(link)
      }
      reject(new HostError('refused', `${url} refused the connection: ${refusalReasonOf(frame)}`))
      connection.terminate()
    }
    const connection: Connection = new Connection(socket, {
      onFrame: (bytes) =>
        link === undefined ? onHandshakeFrame(tryDecode(bytes)) : link.receive(bytes),
      onEnd: (how) => {
        if (link === undefined) reject(new HostError('unreachable', `${url} closed the connection`))
        else link.onClosed(how)
      },
    })
    socket.on('open', () => connection.send(plain.encode(handshake.hello)))
    socket.on('error', (error) => {
      reject(failureOf(url, error))
    })
  }).finally(() => clearTimeout(timer))
}

function failureOf(url: string, cause: Error): HostError {
  const why = cause.message.endsWith(`response: ${certificateRequiredStatus}`)
    ? certificateRequired
    : tlsFailureOf(cause)
  if (why !== undefined)
    return new HostError('refused', `${url} refused the connection: ${why}`, { cause })
  return new HostError('unreachable', `no node responds at ${url}: ${cause.message}`, { cause })
}

function refusalReasonOf(frame: unknown): string {
  if (v.is(RefusedSchema, frame)) return frame.text
  return v.is(WelcomeSchema, frame)
    ? unprovenWelcome
    : 'the response does not come from a Lockstep node'
}

class ControlLink implements Control {
  readonly id: NodeId
  readonly incarnation: number
  readonly closed: Promise<void>
  readonly #connection: Connection
  readonly #pending = new Map<number, PendingRequest>()
  #listener: EventListener = () => undefined
  #resolveClosed: () => void = () => undefined
  #lastRequestId = 0

  constructor(connection: Connection, welcome: Welcome) {
    this.id = welcome.id
    this.incarnation = welcome.incarnation
    this.#connection = connection
    this.closed = new Promise((resolve) => {
      this.#resolveClosed = resolve
    })
  }

  onEvents(listener: EventListener): void {
    this.#listener = guarded('the listener of onEvents', listener)
    // If the connection is gone, no events come, and `closed` has resolved.
    this.#request({ type: 'watch', on: true }).catch(() => undefined)
  }

  async look(): Promise<NodeState> {
    return (await this.#request({ type: 'look' })) as NodeState
  }

  async *backup(): AsyncIterable<unknown> {
    for (let begins = true; ; begins = false) {
      const parts = (await this.#request({ type: 'backup', begins })) as readonly unknown[]
      if (parts.length === 0) return
      yield* parts
    }
  }

  async fault(fault: NodeFault): Promise<void> {
    await this.#request({ type: 'fault', fault })
  }

  async setPeers(peers: Readonly<Record<NodeId, string>>): Promise<void> {
    await this.#request({ type: 'peers', peers })
  }

  async close(): Promise<void> {
    closeGracefully(this.#connection.socket)
    await this.closed
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close()
  }

  #request(body: Readonly<Record<string, unknown>>): Promise<unknown> {
    return new Promise((resolve, reject) => {
      if (!this.#connection.isOpen) {
        reject(new HostError('unreachable', `the connection to ${this.id} is closed`))
        return
      }
      const request = ++this.#lastRequestId
      this.#pending.set(request, { resolve, reject })
      this.#connection.send(plain.encode({ ...body, request }))
    })
  }

  onClosed(how: ConnectionEnd): void {
    const text = `the connection to ${this.id} ${how === 'silent' ? 'fell silent' : 'is closed'}`
    const error = new HostError('unreachable', text, { maybeApplied: true })
    for (const call of this.#pending.values()) call.reject(error)
    this.#pending.clear()
    this.#resolveClosed()
  }

  receive(bytes: Uint8Array): void {
    const frame = tryDecode(bytes)
    if (!v.is(ControlResponseSchema, frame)) return
    if (frame.type === 'events') return this.#listener(frame.events as readonly HostEvent[])
    const pending = this.#pending.get(frame.request)
    this.#pending.delete(frame.request)
    if (frame.type === 'done') pending?.resolve(frame.value)
    else pending?.reject(new HostError('refused', `${this.id} refused the request: ${frame.text}`))
  }
}

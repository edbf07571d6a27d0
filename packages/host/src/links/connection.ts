import type { Socket } from 'node:net'
import type { Milliseconds } from '@lockstep/process'
import { WebSocket } from 'ws'
import { goodbyeCode } from './wire.ts'

/** How a connection ended: by the other side's graceful shutdown, an error, or a heartbeat timeout. */
export type ConnectionEnd = 'goodbye' | 'broken' | 'silent'

export interface ConnectionEvents {
  onFrame(bytes: Buffer): void
  /** Called once. No frame follows. */
  onEnd(how: ConnectionEnd): void
}

/** The options that the WebSocket of a `Connection` needs. The connection answers pings itself. */
export const socketOptions = { perMessageDeflate: false, autoPong: false } as const

const ticksPerTimeout = 8
/** A longer delay overflows Node's timers, which then fire at once. */
const timerMaxMs: Milliseconds = 2 ** 31 - 1
/** At most this many bytes are sent between two pings. */
const pingEveryBytes = 256 << 10
/** How long a blackholed socket stays open after its heartbeat timeout. */
const lingerMs: Milliseconds = 120_000

/**
 * One WebSocket with a heartbeat, for either end of any link.
 *
 * TCP does not report a machine that vanished, so both ends ping, and each times out after `silenceMs`
 * without incoming data. Three things do not cause a timeout:
 *
 * - A slow incoming frame. Every byte counts as activity, not only a whole frame.
 * - A slow outgoing frame. The receiver's pings travel the other way, so they do not queue behind it. For a
 *   receiver that only answers pings, there are pings between the fragments.
 * - A stall of this event loop. The timeout is counted in ticks, and a stall of any length is one tick.
 */
export class Connection {
  readonly socket: WebSocket
  readonly #events: ConnectionEvents
  #transport: Socket | undefined
  #heartbeat: NodeJS.Timeout | undefined
  #readBytes = 0
  #silentTicks = 0
  #unpingedBytes = 0
  #isSilenced = false
  #hasEnded = false

  /** An outbound socket gets its `transport` from the upgrade response. */
  constructor(socket: WebSocket, events: ConnectionEvents, transport?: Socket) {
    this.socket = socket
    this.#events = events
    this.#transport = transport
    socket.once('upgrade', (response) => {
      this.#transport = response.socket
    })
    socket.on('message', (bytes: Buffer) => {
      if (!this.#isSilenced && !this.#hasEnded) events.onFrame(bytes)
    })
    socket.on('ping', (data: Buffer) => {
      if (this.#isIdle) socket.pong(data)
    })
    // A 'close' event follows every error.
    socket.on('error', () => undefined)
    socket.on('close', (code: number) => {
      if (!this.#isSilenced) this.#end(code === goodbyeCode ? 'goodbye' : 'broken')
    })
  }

  get isOpen(): boolean {
    return this.socket.readyState === WebSocket.OPEN
  }

  /** Until this is called, the handshake timeout guards the connection. */
  startHeartbeat(silenceMs: Milliseconds): void {
    const tickMs = Math.min(silenceMs / ticksPerTimeout, timerMaxMs)
    this.#heartbeat = setInterval(() => this.#tick(), tickMs).unref()
  }

  /** Sends a frame. Does nothing unless the connection is open. */
  send(frame: Uint8Array): void {
    if (!this.isOpen || this.#isSilenced) return
    for (let at = 0; at < frame.length; at += pingEveryBytes) {
      const part = frame.length > pingEveryBytes ? frame.subarray(at, at + pingEveryBytes) : frame
      if (this.#unpingedBytes + part.length > pingEveryBytes) this.#ping()
      this.#unpingedBytes += part.length
      this.socket.send(part, { fin: at + pingEveryBytes >= frame.length })
    }
  }

  /** The fault `silence`: blackholes the connection in both directions, including its close. */
  silence(): void {
    this.#isSilenced = true
  }

  /** Terminates the connection if it is blackholed, since it has lost frames. */
  heal(): void {
    if (this.#isSilenced) this.terminate()
  }

  /** Terminates the connection without a closing handshake. */
  terminate(): void {
    this.socket.terminate()
    this.#end('broken')
  }

  /** Buffered data serves as a heartbeat itself, so no ping or pong is queued behind it. */
  get #isIdle(): boolean {
    return this.isOpen && !this.#isSilenced && this.socket.bufferedAmount === 0
  }

  #ping(): void {
    this.#unpingedBytes = 0
    this.socket.ping()
  }

  #tick(): void {
    const readBytes = this.#transport?.bytesRead ?? 0
    const hasReceived = readBytes !== this.#readBytes && !this.#isSilenced
    this.#readBytes = readBytes
    this.#silentTicks = hasReceived ? 0 : this.#silentTicks + 1
    if (this.#silentTicks >= ticksPerTimeout) this.#onTimeout()
    else if (this.#isIdle) this.#ping()
  }

  #onTimeout(): void {
    if (this.#isSilenced) {
      // The other end must notice by its own heartbeat, as it must on a real network.
      this.#transport?.unref()
      const linger = setTimeout(() => this.socket.terminate(), lingerMs).unref()
      this.socket.once('close', () => clearTimeout(linger))
    } else this.socket.terminate()
    this.#end('silent')
  }

  #end(how: ConnectionEnd): void {
    if (this.#hasEnded) return
    this.#hasEnded = true
    clearInterval(this.#heartbeat)
    this.#events.onEnd(how)
  }
}

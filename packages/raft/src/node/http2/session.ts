/**
 * The server's side of HTTP/2 (RFC 9113), without server push, priorities and CONNECT.
 *
 * `node:http2` builds a Node stream and a native object for each request, which costs more than all the rest of a
 * small call. Here a request is one plain object with a listener, and the responses that are ready together share one
 * write to the socket.
 *
 * ```
 * socket ─▶ FrameReader ─▶ Session ─▶ HeaderBlocks ─▶ onRequest
 *                             └─────▶ ServerStream ─▶ StreamListener
 * socket ◀─ FrameWriter ◀─ Sender ◀── ServerStream ◀─ respond, write, end
 * ```
 *
 * The session buffers no request bodies. A listener gets each DATA frame at once, and slows its client with `pause`.
 * It must also bound what it writes to congested streams. `limits.ts` bounds all else.
 */
import type { Duplex } from 'node:stream'
import type { Milliseconds } from '@lockstep/process'
import { messageOf } from '@lockstep/process/async'
import { contentOf, FrameReader, validatePriority } from './frame-reader.ts'
import {
  ConnectionError,
  defaultWindowBytes,
  demand,
  type ErrorName,
  errorCodes,
  type Frame,
  frameFlags,
  frameTypes,
  readUint31,
} from './frames.ts'
import { type HeaderBlock, HeaderBlocks } from './header-blocks.ts'
import { limits, RateLimit } from './limits.ts'
import { areTrailers, parseRequestHead, type RequestHead } from './request-head.ts'
import { Sender } from './sender.ts'
import { parseSettings, serverSettings } from './settings.ts'
import { ServerStream, type Stream, type StreamOwner } from './stream.ts'

/** Pings with this payload are acknowledged late, one at a time. RFC 9113, §6.7 only recommends haste. */
export interface SlowPing {
  readonly payload: Buffer
  readonly delayMs: Milliseconds
}

/** The application of a session. */
export interface SessionHandler {
  /** Is called before any of the request's body arrives. */
  onRequest(head: RequestHead, stream: Stream): void
  /** The session ends its connection, because the client broke the protocol or a limit. */
  onFailure(why: string): void
  readonly slowPing?: SlowPing
}

const nothing: Buffer = Buffer.alloc(0)

/** One connection, from the client's preface on. */
export class Session implements StreamOwner {
  readonly sender: Sender
  readonly #socket: Duplex
  readonly #handler: SessionHandler
  readonly #reader = new FrameReader()
  readonly #blocks = new HeaderBlocks()
  readonly #streams = new Map<number, ServerStream>()
  /** The streams whose response has ended before their request. */
  readonly #answered = new Set<number>()
  /** The last streams that this side has reset. Their frames may still be in flight (§5.1). */
  readonly #resetIds = new Set<number>()
  readonly #resets = new RateLimit(limits.resets, 'resets')
  readonly #settings = new RateLimit(limits.settings, 'SETTINGS frames')
  readonly #emptyFrames = new RateLimit(limits.emptyFrames, 'frames without effect')
  #state: 'starting' | 'open' | 'ended' = 'starting'
  /** The newest stream. Those with a greater ID are idle. */
  #lastId = 0
  /** The newest stream that is served, once GOAWAY has named it. */
  #lastServedId: number | undefined
  #initialWindowBytes = defaultWindowBytes
  /** What has arrived since the connection's window was last opened. */
  #receivedBytes = 0
  /** Limits the wait for the rest of a preface or a header block, and in the end for the socket to close. */
  #timer: NodeJS.Timeout | undefined
  #slowPingTimer: NodeJS.Timeout | undefined

  /** The owner of the socket handles its errors. */
  constructor(socket: Duplex, handler: SessionHandler) {
    this.#socket = socket
    this.#handler = handler
    this.sender = new Sender(socket, () => this.#guarded(() => this.#proceed()))
    const { writer } = this.sender
    writer.write(frameTypes.settings, frameFlags.none, 0, serverSettings)
    writer.writeNumber(
      frameTypes.windowUpdate,
      0,
      limits.connectionWindowBytes - defaultWindowBytes,
    )
    socket.on('data', (chunk: Buffer) => this.#guarded(() => this.#onChunk(chunk)))
    socket.once('close', () => this.#onClosed())
    this.#proceed()
  }

  /** Refuses new requests, and closes the connection once the others have ended (§6.8). */
  drain(): void {
    if (this.#state === 'ended' || this.#lastServedId !== undefined) return
    this.#resetAnswered()
    this.#sendGoAway('none', '')
    if (this.#streams.size === 0) this.#end()
  }

  // Called by the streams

  forget({ id }: ServerStream): void {
    this.#streams.delete(id)
    this.#answered.delete(id)
    if (this.#lastServedId !== undefined && this.#streams.size === 0) this.#end()
  }

  onAnswered({ id }: ServerStream): void {
    this.#answered.add(id)
    if (this.#lastServedId !== undefined) this.#resetAnswered()
  }

  reset(streamId: number, code: ErrorName): void {
    this.sender.writer.writeNumber(frameTypes.reset, streamId, errorCodes[code])
    this.#resetIds.add(streamId)
    if (this.#resetIds.size > limits.streams)
      this.#resetIds.delete(this.#resetIds.values().next().value as number)
    this.#lose(streamId)
  }

  // The client's frames

  #onChunk(chunk: Buffer): void {
    this.#reader.read(chunk, this.#onFrame)
    this.#proceed()
  }

  /** Sends what may be sent now, and decides whether to read on, and how long to wait. */
  #proceed(): void {
    this.sender.serve()
    if (this.#state === 'ended') return
    if (this.sender.writer.unsentBytes > limits.unsentBytes) {
      this.#socket.pause()
      return this.#clearTimer()
    }
    this.#socket.resume()
    if (this.#state === 'starting' || this.#blocks.isUnfinished || this.#reader.isWithinHeaders)
      this.#timer ??= setTimeout(() => this.#onTimeout(), limits.unfinishedMs).unref()
  }

  readonly #onFrame = (frame: Frame): void => {
    const { type } = frame
    if (this.#state === 'ended') return
    if (this.#state === 'starting') {
      const isSettings = type === frameTypes.settings && !isAck(frame)
      demand(isSettings, 'protocol', 'the first frame must be SETTINGS')
      this.#state = 'open'
      this.#clearTimer()
    }
    if (this.#blocks.isUnfinished) return this.#onHeaders(frame)
    switch (type) {
      case frameTypes.headers:
      case frameTypes.continuation:
        return this.#onHeaders(frame)
      case frameTypes.data:
        return this.#onData(frame)
      case frameTypes.windowUpdate:
        return this.#onWindowUpdate(frame)
      case frameTypes.reset:
        return this.#onReset(frame)
      case frameTypes.ping:
        return this.#onPing(frame)
      case frameTypes.settings:
        return this.#onSettings(frame)
      default:
        return this.#onIgnored(frame)
    }
  }

  #onHeaders(frame: Frame): void {
    const block = this.#blocks.add(frame)
    if (block === undefined) return
    this.#clearTimer()
    if (block.streamId > this.#lastId) this.#onRequest(block)
    else this.#onTrailers(block)
  }

  #onRequest({ streamId, fields, endsStream }: HeaderBlock): void {
    this.#lastId = streamId
    this.#resetAnswered()
    if (this.#lastServedId !== undefined || this.#streams.size >= limits.streams)
      return this.#refuse(streamId, 'refusedStream')
    const head = parseRequestHead(fields)
    if (head === undefined) return this.#refuse(streamId, 'protocol')
    const stream = new ServerStream(this, streamId, this.#initialWindowBytes, head)
    this.#streams.set(streamId, stream)
    this.#handler.onRequest(head, stream)
    if (endsStream) this.#deliver(streamId, nothing, 0, true)
  }

  #onTrailers({ streamId, fields, endsStream }: HeaderBlock): void {
    if (this.#resetIds.has(streamId)) return this.#emptyFrames.take()
    const stream = this.#streams.get(streamId)
    const code = streamId === this.#lastId ? 'streamClosed' : 'protocol'
    demand(stream !== undefined, code, 'a stream ID is used again, or out of order')
    if (stream.hasRequestEnded) this.#refuse(streamId, 'streamClosed')
    else if (!endsStream || !areTrailers(fields)) this.#refuse(streamId, 'protocol')
    else this.#deliver(streamId, nothing, 0, true)
  }

  #onData(frame: Frame): void {
    const { streamId, flags, bytes, from, to } = contentOf(frame)
    demand(streamId <= this.#lastId, 'protocol', 'DATA on an idle stream')
    const frameBytes = frame.to - frame.from
    const isLast = (flags & frameFlags.endStream) !== 0
    const endsRequest = isLast && (this.#streams.has(streamId) || this.#resetIds.has(streamId))
    if (from === to && !endsRequest) this.#emptyFrames.take()
    // Nothing is buffered here, so the connection's window only has to stay open.
    this.#receivedBytes += frameBytes
    if (this.#receivedBytes >= limits.connectionWindowBytes / 2) {
      this.sender.writer.writeNumber(frameTypes.windowUpdate, 0, this.#receivedBytes)
      this.#receivedBytes = 0
    }
    this.#deliver(streamId, bytes.subarray(from, to), frameBytes, isLast)
  }

  #deliver(streamId: number, chunk: Buffer, frameBytes: number, isLast: boolean): void {
    const stream = this.#streams.get(streamId)
    if (stream === undefined && this.#resetIds.has(streamId)) {
      if (isLast) this.#resetIds.delete(streamId)
      return
    }
    const error = stream === undefined ? 'streamClosed' : stream.receive(chunk, frameBytes, isLast)
    if (error !== undefined) this.#refuse(streamId, error)
  }

  #onWindowUpdate({ streamId, bytes, from, to }: Frame): void {
    demand(to - from === 4, 'frameSize', 'WINDOW_UPDATE has four bytes')
    demand(streamId === 0 || !this.#isIdle(streamId), 'protocol', 'WINDOW_UPDATE on an idle stream')
    const increment = readUint31(bytes, from)
    demand(increment > 0, 'protocol', 'WINDOW_UPDATE adds nothing')
    if (streamId === 0) this.sender.widenWindow(increment)
    else if (this.#streams.get(streamId)?.changeWindow(increment) === false)
      this.#refuse(streamId, 'flowControl')
  }

  #onReset({ streamId, from, to }: Frame): void {
    demand(to - from === 4, 'frameSize', 'RST_STREAM has four bytes')
    demand(!this.#isIdle(streamId), 'protocol', 'RST_STREAM on an idle stream')
    this.#resets.take()
    this.#lose(streamId)
  }

  #onPing(frame: Frame): void {
    const { streamId, bytes, from, to } = frame
    demand(to - from === 8, 'frameSize', 'PING has eight bytes')
    demand(streamId === 0, 'protocol', 'PING on a stream')
    if (isAck(frame)) return this.#emptyFrames.take()
    this.sender.pings.take()
    const payload = bytes.subarray(from, to)
    const { slowPing } = this.#handler
    if (slowPing?.payload.equals(payload) !== true || this.#slowPingTimer !== undefined)
      return this.#acknowledge(frameTypes.ping, payload)
    this.#slowPingTimer = setTimeout(() => {
      this.#slowPingTimer = undefined
      this.#acknowledge(frameTypes.ping, slowPing.payload)
    }, slowPing.delayMs).unref()
  }

  #onSettings(frame: Frame): void {
    demand(frame.streamId === 0, 'protocol', 'SETTINGS on a stream')
    if (isAck(frame)) {
      demand(frame.from === frame.to, 'frameSize', 'an acknowledgement of SETTINGS is empty')
      return this.#emptyFrames.take()
    }
    this.#settings.take()
    const { tableBytes, initialWindowBytes = this.#initialWindowBytes } = parseSettings(frame)
    this.sender.encoder.limitTable(tableBytes)
    const change = initialWindowBytes - this.#initialWindowBytes
    this.#initialWindowBytes = initialWindowBytes
    for (const stream of this.#streams.values())
      demand(stream.changeWindow(change), 'flowControl', "a stream's window overflows")
    this.#acknowledge(frameTypes.settings, nothing)
  }

  /** A client's GOAWAY concerns only pushed streams. Unknown types must be ignored (§5.5). */
  #onIgnored(frame: Frame): void {
    const { type, streamId, from, to } = frame
    demand(type !== frameTypes.pushPromise, 'protocol', 'a client cannot push')
    if (type === frameTypes.priority) validatePriority(frame)
    if (type === frameTypes.goAway) {
      demand(streamId === 0, 'protocol', 'GOAWAY on a stream')
      demand(to - from >= 8, 'frameSize', 'GOAWAY has at least eight bytes')
    }
    this.#emptyFrames.take()
  }

  #isIdle(streamId: number): boolean {
    return streamId > this.#lastId || streamId % 2 === 0
  }

  #acknowledge(type: number, payload: Buffer): void {
    this.sender.writer.write(type, frameFlags.ack, 0, payload)
  }

  // The end of a stream, and of the connection

  /** A stream error (§5.4.2). It counts as a reset, or a client could provoke resets instead of sending them. */
  #refuse(streamId: number, code: ErrorName): void {
    this.#resets.take()
    this.reset(streamId, code)
  }

  /**
   * grpc-go drops the rest of an answered request without a reset, so its stream would count against the limit for ever
   * (§8.1). This waits for the next request or a drain, because the errors of a reset stream can no longer be told.
   */
  #resetAnswered(): void {
    for (const id of this.#answered) this.reset(id, 'none')
  }

  #lose(streamId: number): void {
    const stream = this.#streams.get(streamId)
    if (stream === undefined) return
    stream.lose()
    this.forget(stream)
  }

  /** An exception ends only this connection. */
  #guarded(work: () => void): void {
    try {
      if (this.#state !== 'ended') work()
    } catch (error) {
      this.#fail(error instanceof ConnectionError ? error.code : 'internal', messageOf(error))
    }
  }

  /** If this process was busy or paused, the rest may wait in the socket. So the event loop polls once more. */
  #onTimeout(): void {
    const timer = this.#timer
    const what = this.#state === 'starting' ? 'the preface' : 'a header block'
    setImmediate(() => {
      if (this.#timer === timer) this.#fail('enhanceYourCalm', `${what} took too long`)
    })
  }

  #fail(code: ErrorName, why: string): void {
    this.#sendGoAway(code, why)
    this.#end()
    this.#handler.onFailure(why)
  }

  #sendGoAway(code: ErrorName, why: string): void {
    this.#lastServedId ??= this.#lastId
    const payload = Buffer.concat([Buffer.alloc(8), Buffer.from(why.slice(0, 200))])
    payload.writeUInt32BE(errorCodes[code], payload.writeUInt32BE(this.#lastServedId))
    this.sender.writer.write(frameTypes.goAway, frameFlags.none, 0, payload)
  }

  /** Sends the last frames. To close a socket with unread input would reset it, and might discard them. */
  #end(): void {
    if (this.#state === 'ended') return
    this.#onClosed()
    this.sender.writer.flush()
    this.#socket.end().resume()
    this.#timer = setTimeout(() => this.#socket.destroy(), limits.lingerMs).unref()
  }

  #onClosed(): void {
    this.#state = 'ended'
    this.#clearTimer()
    clearTimeout(this.#slowPingTimer)
    for (const stream of this.#streams.values()) stream.lose()
    this.#streams.clear()
  }

  #clearTimer(): void {
    clearTimeout(this.#timer)
    this.#timer = undefined
  }
}

function isAck({ flags }: Frame): boolean {
  return (flags & frameFlags.ack) !== 0
}

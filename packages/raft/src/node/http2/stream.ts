import type { HeaderList } from './field.ts'
import { type ErrorName, frameTypes, windowBytesMax } from './frames.ts'
import { limits } from './limits.ts'
import type { RequestHead } from './request-head.ts'
import type { Sender, WaitingStream } from './sender.ts'

/** Is called with the events of one request. No method may throw. */
export interface StreamListener {
  /** A part of the request's body, which is not empty. */
  onData(chunk: Buffer): void
  /** The request is complete. */
  onEnd(): void
  /** The stream was congested, and has sent everything now. */
  onDrain(): void
  /** The last call: the whole response is sent, or the stream or its connection is lost. */
  onClose(): void
}

/** One request and its response. After `end` or `abort`, and once the stream is lost, writes do nothing. */
export interface Stream {
  /** The bytes of the response that wait for the client to read. */
  readonly unsentBytes: number
  readonly isCongested: boolean
  /** Without a listener, the request's body is dropped. */
  listen(listener: StreamListener): void
  /** Asks the client to stop sending. What is in flight still arrives. */
  pause(): void
  resume(): void
  respond(headers: HeaderList): void
  /** The bytes must not be modified afterwards. */
  write(bytes: Uint8Array): void
  /** Ends the response, and drops the rest of the request. Without `respond`, the trailers are the whole response. */
  end(trailers?: HeaderList): void
  /** Drops what the client has not read, and tells it that it has asked for too much. */
  abort(): void
}

/** What a stream needs from its session. */
export interface StreamOwner {
  readonly sender: Sender
  /** Both sides have ended. */
  forget(stream: ServerStream): void
  /** The response has ended before the request. */
  onAnswered(stream: ServerStream): void
  reset(streamId: number, code: ErrorName): void
}

const nothing = new Uint8Array()

/** A stream's states and flow-control windows (RFC 9113, §5.1 and §5.2). */
export class ServerStream implements Stream, WaitingStream {
  readonly id: number
  readonly #owner: StreamOwner
  /** Whether the response may have a body. */
  readonly #hasBody: boolean
  #listener: StreamListener | undefined
  /** A smaller INITIAL_WINDOW_SIZE can make this negative. */
  #sendWindowBytes: number
  #receiveWindowBytes: number = limits.streamWindowBytes
  /** What `content-length` still promises. */
  #awaitedBytes: number | undefined
  #hasRequestEnded = false
  #isPaused = false
  /** 'ending' while `end` waits behind unsent bytes. */
  #response: 'open' | 'ending' | 'ended' = 'open'
  #trailers: HeaderList | undefined
  /** The chunks from `nextUnsent` on wait for a window or for the socket. */
  #unsent: Uint8Array[] | undefined
  #nextUnsent = 0
  #unsentBytes = 0

  constructor(owner: StreamOwner, id: number, sendWindowBytes: number, head: RequestHead) {
    this.id = id
    this.#owner = owner
    this.#sendWindowBytes = sendWindowBytes
    this.#awaitedBytes = head.bodyBytes
    this.#hasBody = head.method !== 'HEAD'
  }

  get unsentBytes(): number {
    return this.#unsentBytes
  }

  get isCongested(): boolean {
    return this.#unsentBytes > 0
  }

  listen(listener: StreamListener): void {
    this.#listener = listener
  }

  pause(): void {
    this.#isPaused = true
  }

  resume(): void {
    this.#isPaused = false
    this.#replenish()
  }

  respond(headers: HeaderList): void {
    if (this.#response === 'open') this.#owner.sender.sendHeaders(this.id, headers, false)
  }

  write(bytes: Uint8Array): void {
    if (this.#response !== 'open' || bytes.length === 0 || !this.#hasBody) return
    const { sender } = this.#owner
    const isNext = this.#unsentBytes === 0 && sender.waiting.size === 0
    const rest = isNext ? this.#sendFrames(bytes) : bytes
    if (rest.length === 0) return
    this.#unsent ??= []
    this.#unsent.push(rest)
    this.#unsentBytes += rest.length
    this.#awaitTurn()
  }

  end(trailers?: HeaderList): void {
    if (this.#response !== 'open') return
    this.#response = 'ending'
    this.#trailers = trailers
    this.resume()
    if (this.#unsentBytes === 0) this.#sendEnd()
  }

  abort(): void {
    if (this.#response !== 'ended') this.#owner.reset(this.id, 'enhanceYourCalm')
  }

  // Called by the session

  /** Takes a part of the body, whose frame had `frameBytes` with its padding. Returns the stream error, if any. */
  receive(chunk: Buffer, frameBytes: number, isLast: boolean): ErrorName | undefined {
    if (this.#hasRequestEnded) return 'streamClosed'
    this.#receiveWindowBytes -= frameBytes
    if (this.#receiveWindowBytes < 0) return 'flowControl'
    if (this.#awaitedBytes !== undefined) {
      this.#awaitedBytes -= chunk.length
      if (this.#awaitedBytes < 0 || (isLast && this.#awaitedBytes > 0)) return 'protocol'
    }
    this.#hasRequestEnded = isLast
    if (chunk.length > 0 && this.#response === 'open') this.#listener?.onData(chunk)
    if (!isLast) this.#replenish()
    else if (this.#response === 'open') this.#listener?.onEnd()
    else if (this.#response === 'ended') this.#owner.forget(this)
    return undefined
  }

  get hasRequestEnded(): boolean {
    return this.#hasRequestEnded
  }

  /** Returns `false` if the window overflows. */
  changeWindow(bytes: number): boolean {
    this.#sendWindowBytes += bytes
    this.#awaitTurn()
    return this.#sendWindowBytes <= windowBytesMax
  }

  takeTurn(): void {
    const chunk = this.#unsent?.[this.#nextUnsent]
    if (this.#unsent === undefined || chunk === undefined) return
    const rest = this.#sendFrame(chunk)
    this.#unsentBytes -= chunk.length - rest.length
    this.#unsent[this.#nextUnsent] = rest
    if (rest.length === 0) this.#nextUnsent++
    if (this.#unsentBytes > 0) return this.#awaitTurn()
    this.#unsent = undefined
    this.#nextUnsent = 0
    if (this.#response === 'ending') this.#sendEnd()
    else this.#listener?.onDrain()
  }

  /** The stream was reset, or its connection has ended. */
  lose(): void {
    this.#hasRequestEnded = true
    this.#unsent = undefined
    this.#unsentBytes = 0
    this.#owner.sender.waiting.delete(this)
    this.#close()
  }

  #awaitTurn(): void {
    if (this.#unsentBytes > 0 && this.#sendWindowBytes > 0) this.#owner.sender.waiting.add(this)
  }

  /** Sends as much as the windows and the socket take, and returns the rest. */
  #sendFrames(bytes: Uint8Array): Uint8Array {
    for (let chunk = bytes; ;) {
      const rest = this.#sendFrame(chunk)
      if (rest.length === 0 || rest === chunk) return rest
      chunk = rest
    }
  }

  #sendFrame(bytes: Uint8Array): Uint8Array {
    const { sender } = this.#owner
    const length = Math.min(bytes.length, this.#sendWindowBytes, sender.roomBytes)
    if (length <= 0) return bytes
    const isWhole = length === bytes.length
    this.#sendWindowBytes -= length
    sender.sendData(this.id, isWhole ? bytes : bytes.subarray(0, length), false)
    return isWhole ? nothing : bytes.subarray(length)
  }

  #sendEnd(): void {
    const { sender } = this.#owner
    if (this.#trailers === undefined) sender.sendData(this.id, nothing, true)
    else sender.sendHeaders(this.id, this.#trailers, true)
    if (this.#hasRequestEnded) this.#owner.forget(this)
    else this.#owner.onAnswered(this)
    this.#close()
  }

  #close(): void {
    const listener = this.#listener
    this.#response = 'ended'
    this.#listener = undefined
    listener?.onClose()
  }

  /** Opens the client's window again once half of it is used. */
  #replenish(): void {
    const usedBytes = limits.streamWindowBytes - this.#receiveWindowBytes
    if (usedBytes < limits.streamWindowBytes / 2 || this.#isPaused || this.#hasRequestEnded) return
    this.#receiveWindowBytes += usedBytes
    this.#owner.sender.writer.writeNumber(frameTypes.windowUpdate, this.id, usedBytes)
  }
}

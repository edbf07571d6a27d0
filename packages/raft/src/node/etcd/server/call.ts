import type { GatewayNode } from '@lockstep/host'
import type { Milliseconds } from '@lockstep/process'
import { messageOf } from '@lockstep/process/async'
import type { Stream, StreamListener } from '../../http2/stream.ts'
import type { Handler, LongResponse } from '../service/channel.ts'
import type { Method } from '../service/methods.ts'
import type { Service } from '../service/service.ts'
import { ChunkBuffer, type Splitter } from '../wire/framing.ts'
import { deadlineExceeded, etcdError, invalid, notAMember, StatusError } from '../wire/status.ts'
import type { Connection, Connections, OpenCall } from './connection.ts'
import { requestText } from './request-text.ts'
import { writtenRanges } from './written-ranges.ts'

/** The transport of one call: gRPC or JSON. */
export interface Transport {
  readonly stream: Stream
  readonly splitter: Splitter
  /** The default request for an empty body, if there is one. */
  readonly defaultRequest?: Buffer
  /** The client's own timeout. */
  readonly timeoutMs: Milliseconds | undefined
  /** Whether the client wants an error from a member without a leader, so that it can fail over. */
  readonly requiresLeader: boolean
  decode(message: Buffer): object
  write(response: object): void
  /** Writes a response incrementally, a little with each step of the iterator. */
  writeInParts(response: LongResponse): Iterator<void>
  end(error: StatusError | undefined): void
}

/** The state shared by all calls of one gateway. */
export interface ServerState extends Service {
  readonly connections: Connections
  /** The size limit of a request, in protobuf. */
  readonly messageBytesMax: number
  readonly warn: GatewayNode['warn']
}

/** How much of a call's backlog is split into messages at a time. */
const backlogStepBytes = 16 * 1024

/** One call from its first byte to its end. It reads requests only as fast as the client reads responses. */
export class Call implements OpenCall, StreamListener {
  readonly method: Method
  readonly timeoutMs: Milliseconds
  readonly deadline: Milliseconds
  readonly requiresLeader: boolean
  readonly handler: Handler
  readonly #state: ServerState
  readonly #connection: Connection
  readonly #transport: Transport
  /** The messages that wait for the handler, the next one last. */
  #waiting: Buffer[] = []
  /** What has arrived while messages were waiting. The pause of the stream bounds it. */
  #backlog: ChunkBuffer | undefined
  #requestBytes = 0
  #bufferedBytes = 0
  #input: 'empty' | 'open' | 'ended' | 'finished' = 'empty'
  #hasEnded = false
  /** An ended call may still have unread responses, and a closed one has none. */
  #isClosed = false
  /** Set while the call waits for the first leader of a member that has just started. */
  #heldUntil: Milliseconds | undefined
  /** Continues a long response, once the client has read or the call has ended. */
  #unblock: (() => void) | undefined
  #reportOutcome: ((outcome: string) => void) | undefined

  constructor(state: ServerState, connection: Connection, method: Method, transport: Transport) {
    this.method = method
    const { timeoutMs = Number.POSITIVE_INFINITY } = transport
    this.timeoutMs = Math.min(state.member.timeoutMs, timeoutMs)
    this.deadline = performance.now() + timeoutMs
    this.requiresLeader = transport.requiresLeader
    this.#state = state
    this.#connection = connection
    this.#transport = transport
    this.handler = method.open(state, this)
  }

  start(): void {
    this.#connection.calls.add(this)
    this.#transport.stream.listen(this)
    const { member } = this.#state
    if (member.isNonMember) return this.end(notAMember())
    if (this.timeoutMs === 0) return this.end(deadlineExceeded())
    if (!this.requiresLeader || member.hasLeader) return
    if (member.isStarting) this.#heldUntil = performance.now() + this.timeoutMs
    else this.end(etcdError('not-leader'))
  }

  /** Called regularly until the member has had a leader. After 'no leader', a watching client would give up. */
  awaitFirstLeader(): void {
    if (this.#heldUntil === undefined) return
    if (!this.#state.member.isStarting) {
      this.#heldUntil = undefined
      this.resume()
    } else if (performance.now() > this.#heldUntil)
      this.end(new StatusError('unavailable', 'lockstep: this member has not had a leader yet'))
  }

  get client(): object {
    return this.#connection
  }

  get isCongested(): boolean {
    return this.#transport.stream.isCongested
  }

  send(response: object): void {
    if (this.#hasEnded) return
    if (this.#connection.isFull) return this.abort()
    try {
      this.#transport.write(response)
      this.#updateBufferedBytes()
    } catch (error) {
      this.end(error)
    }
  }

  async sendInParts(response: LongResponse): Promise<void> {
    const steps = this.#transport.writeInParts(response)
    const step = (): boolean => !this.#hasEnded && steps.next().done !== true
    while (await this.#state.member.reads.run(this, step)) {
      if (this.#hasEnded) return
      this.#updateBufferedBytes()
      if (this.isCongested) await new Promise<void>((resolve) => (this.#unblock = resolve))
    }
  }

  get hasEnded(): boolean {
    return this.#hasEnded
  }

  end(error?: unknown): void {
    if (this.#hasEnded) return
    const status = error === undefined ? undefined : this.#statusOf(error)
    this.#finish(status?.message ?? 'OK')
    this.#transport.end(status)
  }

  /** A status would wait behind the responses that the client does not read. */
  abort(): void {
    if (this.#hasEnded) return
    this.#state.warn('ended a call of a client that does not read its responses', {
      method: this.method.name,
    })
    this.#finish('not read')
    this.#transport.stream.abort()
  }

  resume(): void {
    this.#guarded(() => this.#proceed())
  }

  onData(chunk: Buffer): void {
    this.#guarded(() => {
      if (this.#connection.isFull) throw etcdError('overloaded')
      if (this.#waiting.length === 0) this.#split(chunk)
      else (this.#backlog ??= new ChunkBuffer()).add(chunk)
      this.#proceed()
    })
  }

  onEnd(): void {
    this.#guarded(() => {
      const { splitter, defaultRequest } = this.#transport
      const isEmpty = this.#input === 'empty' && splitter.bufferedBytes === 0
      if (isEmpty && defaultRequest !== undefined) this.#split(defaultRequest)
      this.#input = 'ended'
      this.#proceed()
    })
  }

  onDrain(): void {
    this.#updateBufferedBytes()
    this.#guarded(() => {
      this.#unblock?.()
      if (this.method.isStream) this.handler.drained?.()
      this.#proceed()
    })
  }

  onClose(): void {
    if (!this.#hasEnded) this.#finish('canceled')
    this.#isClosed = true
    this.#updateBufferedBytes()
  }

  #split(chunk: Buffer): void {
    this.#waiting = this.#transport.splitter.push(chunk).toReversed()
    for (const message of this.#waiting) this.#requestBytes += message.length
    if (this.#input === 'empty' && this.#waiting.length > 0) this.#input = 'open'
  }

  /** Hands the handler as many requests as it takes, and then the end of the input. */
  #proceed(): void {
    const { stream, splitter } = this.#transport
    while (this.#hasWaitingMessage() && this.#takesRequests)
      this.#receive(this.#waiting.pop() as Buffer)
    this.#updateBufferedBytes()
    if (this.#hasEnded) return
    if (this.#waiting.length > 0) return stream.pause()
    stream.resume()
    if (this.#input !== 'ended' || this.#heldUntil !== undefined) return
    if (splitter.bufferedBytes > 0) throw invalid('the body ends within a message')
    this.#input = 'finished'
    this.handler.finished?.()
  }

  get #takesRequests(): boolean {
    return this.#heldUntil === undefined && !this.isCongested && this.handler.isBusy !== true
  }

  #hasWaitingMessage(): boolean {
    while (this.#waiting.length === 0 && this.#backlog !== undefined) {
      const backlog = this.#backlog
      if (backlog.length <= backlogStepBytes) this.#backlog = undefined
      this.#split(backlog.take(Math.min(backlog.length, backlogStepBytes)))
    }
    return this.#waiting.length > 0
  }

  #receive(message: Buffer): void {
    const { name, isStream } = this.method
    const request = this.#transport.decode(message)
    const reportOutcome = this.#connection.monitor?.asked(
      requestText(name, request),
      writtenRanges(name, request),
    )
    if (isStream) {
      this.#requestBytes -= message.length
      reportOutcome?.('OK')
    } else this.#reportOutcome = reportOutcome
    this.handler.receive(request as never)
  }

  #updateBufferedBytes(): void {
    const { splitter, stream } = this.#transport
    const inputBytes = (this.#backlog?.length ?? 0) + splitter.bufferedBytes + this.#requestBytes
    const bytes = this.#isClosed ? 0 : inputBytes + stream.unsentBytes
    this.#connection.addBufferedBytes(bytes - this.#bufferedBytes)
    this.#bufferedBytes = bytes
  }

  #finish(outcome: string): void {
    this.#hasEnded = true
    this.#waiting.length = 0
    this.#backlog = undefined
    this.#unblock?.()
    this.#connection.calls.delete(this)
    this.handler.closed?.()
    this.#reportOutcome?.(outcome)
  }

  /** An exception fails only this call. */
  #guarded(work: () => void): void {
    try {
      if (!this.#hasEnded) work()
    } catch (error) {
      this.end(error)
    }
  }

  #statusOf(error: unknown): StatusError {
    if (error instanceof StatusError) return error
    this.#state.warn('failed to serve a call', { method: this.method.name, why: messageOf(error) })
    return new StatusError('internal', `lockstep: ${messageOf(error)}`)
  }
}

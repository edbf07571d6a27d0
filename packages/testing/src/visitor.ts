import { once } from 'node:events'
import {
  decodeFrame,
  encodeFrame,
  type FromSession,
  type OperationCard,
  type Rows,
  type ToSession,
} from '@lockstep/playground/internal/session'
import { expect } from 'vitest'
import { WebSocket } from 'ws'

type SessionMessage<Type extends FromSession['type']> = Extract<FromSession, { type: Type }>

type Without<T> = T extends unknown ? Omit<T, 'request'> : never

/** A page's connection to the live runs of a server. It keeps the newest message of each type. */
export class Visitor {
  readonly socket: WebSocket
  readonly latest: { [Type in FromSession['type']]?: SessionMessage<Type> } = {}
  readonly sentences: string[] = []
  /** The rows of the open run, as they came. */
  readonly rows: Rows[] = []
  /** The newest card of each operation, by its id. */
  readonly operations: Map<number, OperationCard> = new Map()
  /** The number of the row that comes next, and how often rows were skipped without a keyframe. */
  nextRow = 0
  gaps = 0
  /** How often a keyframe took the place of rows that it had begun to get. */
  skips = 0
  bytes = 0
  readonly #waiting = new Map<number, (response: FromSession) => void>()
  #requests = 0

  private constructor(socket: WebSocket) {
    this.socket = socket
    socket.on('error', () => {})
    socket.on('message', (bytes: Buffer) => {
      this.bytes += bytes.length
      this.#take(decodeFrame(bytes) as FromSession)
    })
  }

  static async connect(
    url: string,
    headers = {},
    path = 'session?simulations=no',
  ): Promise<Visitor> {
    const visitor = new Visitor(new WebSocket(url.replace('http', 'ws') + path, { headers }))
    await once(visitor.socket, 'open')
    return visitor
  }

  ask(request: Without<ToSession>): Promise<FromSession> {
    this.socket.send(encodeFrame({ ...request, request: ++this.#requests }))
    return new Promise((resolve) => this.#waiting.set(this.#requests, resolve))
  }

  /** Waits for a message of a type, and returns the newest. */
  async sees<Type extends FromSession['type']>(
    type: Type,
    isWanted: (message: SessionMessage<Type>) => boolean = () => true,
  ): Promise<SessionMessage<Type>> {
    const newest = () => this.latest[type] as SessionMessage<Type>
    await expect
      .poll(() => type in this.latest && isWanted(newest()), { timeout: 90_000 })
      .toBe(true)
    return newest()
  }

  /** Makes the link of a right, and returns its key. */
  async issue(right: 'watch' | 'act'): Promise<string> {
    await this.ask({ type: 'link', right, do: 'issue' })
    return (await this.sees('links', ({ keys }) => right in keys)).keys[right] ?? ''
  }

  #take(message: FromSession): void {
    Object.assign(this.latest, { [message.type]: message })
    if (message.type === 'opened') {
      this.nextRow = 0
      this.rows.length = 0
      this.operations.clear()
    }
    if (message.type === 'history' || message.type === 'operations') {
      for (const card of message.type === 'history' ? message.operations : message.changed)
        this.operations.set(card.id, card)
    }
    if (message.type === 'keyframe') {
      if (this.nextRow > 0 && message.row > this.nextRow) this.skips++
      this.nextRow = message.row
    }
    if (message.type === 'rows') {
      const { from, at, sentences } = message.rows
      this.rows.push(message.rows)
      if (from !== this.nextRow) this.gaps++
      this.nextRow = from + at.length
      this.sentences.push(
        ...sentences.map(([, text]) => text).filter((text) => text.includes('caused')),
      )
    }
    if (!('request' in message)) return
    this.#waiting.get(message.request)?.(message)
    this.#waiting.delete(message.request)
  }
}

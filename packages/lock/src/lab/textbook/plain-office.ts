import {
  type Context,
  type Message,
  type Milliseconds,
  type NodeId,
  type Process,
  ProcessPort,
} from '@lockstep/process'
import type { LockLabConfig } from '../config.ts'
import { type Book, noToken, type Show, type Sold } from '../messages.ts'
import { databaseId } from '../participants.ts'
import { isBook } from '../request-schemas.ts'
import { type Command, type CommandReply, replyMs, sentinelId } from './commands.ts'

/** A lock that an application considers held until its TTL has passed. */
interface PlainLock {
  readonly resource: Show
  readonly value: string
  readonly untilMs: Milliseconds
  isHeld(): boolean
}

/** The application's displayed state. */
export interface PlainOfficeView {
  readonly is: 'plain office'
  readonly id: NodeId
  readonly locks: readonly { readonly resource: string; readonly leftMs: Milliseconds }[]
  readonly waiting: number
}

const retryMs: Milliseconds = 60
const databaseMs: Milliseconds = 1_000

/** A box office with the textbook's lock: `SET NX PX` in a loop, and no queue, watchdog or fencing token. */
export class PlainOffice implements Process {
  readonly leavesPromises = true
  readonly locks: Set<PlainLock> = new Set()
  readonly #context: Context
  readonly #config: LockLabConfig
  readonly #port: ProcessPort
  #master: NodeId = 'redis'
  #attempts = 0
  #waiting = 0

  constructor(context: Context, config: LockLabConfig) {
    this.#context = context
    this.#config = config
    this.#port = new ProcessPort(context)
  }

  start(): void {
    // No durable state.
  }

  receive(from: NodeId, message: Message): void {
    if (!this.#port.received(from, message) && isBook(message)) void this.#book(from, message)
  }

  timeout(timer: string): void {
    this.#port.timedOut(timer)
  }

  view(): PlainOfficeView {
    const locks = [...this.locks].map(({ resource, untilMs }) => ({
      resource,
      leftMs: untilMs - this.#port.elapsed(),
    }))
    return { is: 'plain office', id: this.#context.id, locks, waiting: this.#waiting }
  }

  async #book(client: NodeId, { id: re, show }: Book): Promise<void> {
    const deadline = this.#port.elapsed() + this.#config.waitMs
    this.#waiting++
    let lock = await this.#tryLock(show)
    while (lock === undefined && this.#port.elapsed() < deadline) {
      await this.#port.sleep(retryMs)
      lock = await this.#tryLock(show)
    }
    this.#waiting--
    const response =
      lock === undefined ? { type: 'NotBooked', why: 'timeout' } : await this.#sell(lock)
    this.#context.send(client, { ...response, re } as Message)
  }

  async #tryLock(show: Show): Promise<PlainLock | undefined> {
    const { ttlMs, hasReplica, waitsForReplica } = this.#config
    if (hasReplica)
      this.#master = (await this.#call(sentinelId, { type: 'GetMaster' })) ?? this.#master
    const value = `${this.#context.id} ${this.#context.incarnation}.${++this.#attempts}`
    const untilMs = this.#port.elapsed() + ttlMs
    const lock = { resource: show, value, untilMs, isHeld: () => this.#port.elapsed() < untilMs }
    const reply = await this.#call(this.#master, { type: 'SetNxPx', key: show, value, ttlMs })
    if (reply === 'nil') this.#context.mark('found the key taken')
    if (reply !== 'OK') return undefined
    if (!waitsForReplica || (await this.#call(this.#master, { type: 'WaitForReplica' })) === '1')
      return lock
    this.#context.mark('found no replica')
    await this.#unlock(lock)
    return undefined
  }

  async #sell(lock: PlainLock): Promise<Message & Readonly<Record<string, unknown>>> {
    // The database checks no tokens here, so every request has the same one.
    const about = { show: lock.resource, token: 0 }
    this.locks.add(lock)
    this.#context.mark('set the key', about)
    try {
      const read = await this.#port.call(databaseId, { type: 'Read', ...about }, databaseMs)
      if (read === undefined) return { type: 'NotBooked', why: 'database-silent' }
      const seat = (read as Sold).sold + 1
      await this.#port.sleep(this.#config.workMs)
      const write = { type: 'Write', ...about, sold: seat }
      const written = await this.#port.call(databaseId, write, databaseMs)
      return written === undefined ? { type: 'InDoubt' } : { type: 'Booked', seat, token: noToken }
    } finally {
      this.locks.delete(lock)
      await this.#unlock(lock)
    }
  }

  async #unlock({ resource: key, value }: PlainLock): Promise<void> {
    await this.#call(this.#master, {
      type: 'Del',
      key,
      ...(this.#config.textbook !== 'del' && { value }),
    })
  }

  async #call(server: NodeId, command: Command): Promise<string | undefined> {
    return ((await this.#port.call(server, command, replyMs)) as CommandReply | undefined)?.text
  }
}

import { type InterruptibleClock, setAlarm } from '@lockstep/process'
import { endsWithin } from '@lockstep/process/async'
import type { Settings } from '../file/settings.ts'
import type { Command, Connection } from '../proxy/connection.ts'
import type { QueueRead } from '../proxy/redis/queue-read.ts'
import type { Listener } from '../stores/rabbitmq/listeners.ts'
import type { RedisQueues } from '../stores/redis/redis-queues.ts'
import type { Consumer, Delivery, Offer } from '../offer.ts'

/** The threads of one replica that read one queue. */
interface Readers {
  readonly id: string
  readonly replica: number
  readonly read: QueueRead
  latest: Command
  /** The blocking reads that are held, each with the function that clears its timeout. */
  readonly waiting: Map<Command, () => void>
  /** The deliveries whose threads have not asked again. */
  readonly unsettled: { readonly connection: Connection; settle(): void }[]
  /** The threads whose wait has ended without a message, and that have not asked again. */
  returning: number
  /** When the latest read got an empty reply. */
  emptyAt: number
  /** Whether they have asked again within `settleMs` of that, as opposed to a job that runs seldom. */
  isSteady: boolean
  /** Whether a poll has got a message, and no read has followed. */
  isPollerAway: boolean
  /** Takes their next read, while a delivery waits for it. */
  onRead: ((command: Command) => void) | undefined
}

/**
 * The consumers of Redis's lists, sorted sets and streams. Their reads stay in the proxy, and time out there. A delivery
 * lets one read go on to Redis, which has the message and so replies at once.
 */
export class RedisConsumers {
  readonly #queues: RedisQueues
  readonly #settings: Pick<Settings, 'settleMs' | 'requestTimeoutMs'>
  readonly #clock: InterruptibleClock
  readonly #signal: AbortSignal
  readonly #readers = new Map<string, Readers>()
  /** The shapes of the blocking reads that consumers send, as opposed to requests. */
  readonly #shapes = new Set<string>()
  /** The reads that were taken over, each with what happens when it is done. */
  readonly #taken = new WeakMap<Command, () => void>()
  readonly #rewinds: (() => Promise<void>)[] = []

  constructor(
    queues: RedisQueues,
    settings: Settings,
    clock: InterruptibleClock,
    signal: AbortSignal,
  ) {
    this.#queues = queues
    this.#settings = settings
    this.#clock = clock
    this.#signal = signal
  }

  get size(): number {
    return this.#readers.size
  }

  /** Those that have got a message, and have not asked for the next. */
  get absent(): readonly Listener[] {
    return [...this.#readers.values()]
      .filter(({ isPollerAway, unsettled }) => isPollerAway || unsettled.length > 0)
      .map(({ replica, latest }) => ({ replica, queue: latest.statement.writes.join(', ') }))
  }

  has(command: Command): boolean {
    return this.#taken.has(command)
  }

  /** Called with each command as it arrives. Returns whether it is a consumer's, and has been taken over. */
  onCommand(replica: number, command: Command, isStarting: boolean): boolean {
    const { queueRead, isBlocking, statement } = command
    if (queueRead === undefined || queueRead.isPeek) return false
    const readers = this.#readers.get(`${replica} ${idOf(queueRead)}`)
    if (readers !== undefined) readers.isPollerAway = false
    if (readers?.latest.reply?.type === 'nil' && this.#wasEmptyRecently(readers))
      readers.isSteady = true
    // A request may pop too, so only a gate can tell whose poll it is.
    const isConsumers = isBlocking && (isStarting || this.#shapes.has(statement.shape))
    return (isConsumers || readers?.onRead !== undefined) && this.adopt(replica, command)
  }

  /** Takes over a read that belongs to no actor. Returns false if it must go to the server after all. */
  adopt(replica: number, command: Command): boolean {
    const { queueRead, isBlocking, statement } = command
    if (queueRead === undefined || queueRead.isPeek) return false
    const readers = this.#readersOf(replica, queueRead, command)
    readers.latest = command
    if (isBlocking) {
      this.#shapes.add(statement.shape)
      this.#noteReturn(readers, command.connection)
    } else readers.emptyAt = this.#clock.elapsed()
    if (!isBlocking && !readers.isSteady) return false
    this.#taken.set(command, () => this.#endWait(readers, command))
    if (readers.onRead !== undefined) readers.onRead(command)
    else if (!isBlocking) queueRead.answerEmpty()
    else {
      const timeOut = (): void => {
        this.#endWait(readers, command)
        queueRead.answerEmpty()
      }
      readers.waiting.set(command, setAlarm(this.#clock, queueRead.waitMs, timeOut))
    }
    return true
  }

  /** Called with each command that is done. Returns whether it had been taken over. */
  onDone(command: Command): boolean {
    this.#taken.get(command)?.()
    return this.#taken.has(command)
  }

  /** Called when a replica's process has ended. Its consumers return with the next one. */
  onExit(replica: number): void {
    for (const readers of this.#readers.values()) {
      if (readers.replica !== replica) continue
      readers.isPollerAway = false
      readers.returning += readers.unsettled.length
      readers.isSteady ||= readers.returning > 0
      for (const delivery of readers.unsettled.splice(0)) delivery.settle()
    }
  }

  async offers(): Promise<readonly Offer[]> {
    for (const rewind of this.#rewinds.splice(0)) await rewind()
    for (const [key, readers] of this.#readers) if (this.#isGone(readers)) this.#readers.delete(key)
    const all = [...this.#readers.values()].filter((one) => one.read.waitMs > 0 || one.isSteady)
    const queues = [...new Map(all.map((one) => [one.id, one])).values()]
    const offers = await Promise.all(
      queues.map((first) =>
        this.#offerTo(
          first,
          all.filter(({ id }) => id === first.id),
        ),
      ),
    )
    return offers.flatMap((offer) => offer ?? [])
  }

  async #offerTo(
    { id, read, latest }: Readers,
    all: readonly Readers[],
  ): Promise<Offer | undefined> {
    const head = await this.#queues.headOf(read)
    if (head === 'empty') return undefined
    if (head === 'error') {
      // The service must get the error, since it may create its group then.
      for (const readers of all)
        for (const command of readers.waiting.keys()) {
          this.#stopWaiting(readers, command)
          command.release()
        }
      return undefined
    }
    const consumers = all.flatMap((readers): Consumer[] => {
      const state = stateOf(readers)
      const deliver = async (keepsCopy: boolean): Promise<Delivery | undefined> => {
        const delivery = await this.#deliver(readers)
        if (keepsCopy) this.#rewinds.push(() => head.rewind())
        return delivery
      }
      return state ? [{ identity: readers, replica: readers.replica, state, deliver }] : []
    })
    const { shape, writes } = latest.statement
    const canRedeliver = read.group !== undefined
    return {
      id,
      shape,
      queue: writes.join(', '),
      round: 1,
      consumers,
      canRedeliver,
      isVisible: true,
    }
  }

  async #deliver(readers: Readers): Promise<Delivery | undefined> {
    let delivery: Delivery | undefined
    const done = new Promise<void>((resolve) => {
      readers.onRead = (command) => {
        const { statement, connection, isBlocking } = command
        readers.onRead = undefined
        this.#stopWaiting(readers, command)
        readers.isPollerAway = !isBlocking
        const settled = isBlocking
          ? new Promise<void>((settle) => readers.unsettled.push({ connection, settle }))
          : undefined
        this.#taken.set(command, () => {
          delivery = { statement, reply: command.reply ?? { type: 'closed' }, settled }
          resolve()
        })
        command.release()
      }
    })
    const [waiting] = readers.waiting.keys()
    if (waiting !== undefined) readers.onRead?.(waiting)
    try {
      await endsWithin(done, {
        timeoutMs: this.#settings.requestTimeoutMs,
        clock: this.#clock,
        signal: this.#signal,
      })
    } finally {
      readers.onRead = undefined
    }
    return delivery
  }

  /** A pool may give a thread another connection each time, so the connection decides only if it is the same. */
  #noteReturn(readers: Readers, connection: Connection): void {
    const index = readers.unsettled.findIndex((one) => one.connection === connection)
    if (index < 0 && readers.returning > 0) readers.returning--
    else readers.unsettled.splice(Math.max(0, index), 1)[0]?.settle()
  }

  /** A wait ends without a message by its timeout, or with its connection. */
  #endWait(readers: Readers, command: Command): void {
    if (!readers.waiting.has(command)) return
    this.#stopWaiting(readers, command)
    readers.returning++
    readers.emptyAt = this.#clock.elapsed()
  }

  #stopWaiting({ waiting }: Readers, command: Command): void {
    waiting.get(command)?.()
    waiting.delete(command)
  }

  #wasEmptyRecently({ emptyAt }: Readers): boolean {
    return this.#clock.elapsed() - emptyAt < this.#settings.settleMs
  }

  #isGone(readers: Readers): boolean {
    const { isSteady, waiting, unsettled } = readers
    return !isSteady && !this.#wasEmptyRecently(readers) && waiting.size + unsettled.length === 0
  }

  #readersOf(replica: number, read: QueueRead, latest: Command): Readers {
    const id = idOf(read)
    const readers = this.#readers.get(`${replica} ${id}`) ?? {
      id,
      replica,
      read,
      latest,
      waiting: new Map(),
      unsettled: [],
      returning: 0,
      emptyAt: Number.NEGATIVE_INFINITY,
      isSteady: false,
      isPollerAway: false,
      onRead: undefined,
    }
    this.#readers.set(`${replica} ${id}`, readers)
    return readers
  }
}

/** Undefined if all threads are at work. */
function stateOf({ read, waiting, returning, latest }: Readers): Consumer['state'] | undefined {
  if (read.waitMs > 0) return waiting.size > 0 ? 'waiting' : returning > 0 ? 'returning' : undefined
  return latest.connection.queue[0]?.state === 'held' ? 'blocked' : 'returning'
}

function idOf({ database, keys, group, waitMs }: QueueRead): string {
  const names = [...keys, group].map((name) => name?.toString('latin1'))
  return JSON.stringify([database, names, waitMs > 0])
}

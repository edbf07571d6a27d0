/**
 * One model of a worker, for every kind of queue. No server hands a message to a consumer by itself. A waiting message
 * is an offer, and the search decides when it is delivered, and to which replica. The worker then runs until it has
 * settled the delivery, as a request runs until its response.
 */
import type { Command, Connection } from './proxy/connection.ts'
import type { Reply, Statement } from './statement.ts'

/**
 * A message that comes back a second time waits until nobody else can move, or the schedules would never end. One that
 * is still failing after more rounds than the delivery limit of RabbitMQ 4, which is 20, comes back for ever.
 */
export const rounds = { ordered: 2, max: 25 } as const

/** The first message of a queue. */
export interface Offer {
  /** The same for all messages of the queue. */
  readonly id: string
  /** The shape of its delivery. */
  readonly shape: string
  /** The queue's name. */
  readonly queue: string
  /** From 1. It rises each time that the message comes back to this queue. */
  readonly round: number
  /** Those that could take it now. */
  readonly consumers: readonly Consumer[]
  readonly canRedeliver: boolean
  /** Whether the service can see that the message has left its queue, as it can with `LLEN`. */
  readonly isVisible: boolean
  /** Present if it has a TTL, which may end before its delivery. */
  readonly delay?: DelayedMessage | undefined
  /** If no consumer is free but the broker would send it to one: the queue on whose message that one is at work. */
  readonly prefetchedBeside?: string | undefined
  /** Whether that is another queue of the same channel, whose consumers the client may run side by side. */
  readonly wouldOverlap?: boolean
}

/** A thread or a channel of the service that takes messages. */
export interface Consumer {
  /** The same object for all offers. */
  readonly identity: object
  /** The index of its replica. */
  readonly replica: number
  /** One that is `returning` asks again soon. The poll of one that is `blocked` is behind a held statement. */
  readonly state: 'waiting' | 'returning' | 'blocked'
  /** With `keepsCopy`, the message is offered once more. Resolves with undefined if the consumer has gone. */
  deliver(keepsCopy: boolean): Promise<Delivery | undefined>
  /** Whether the broker sends it further messages before it has answered the first. */
  readonly prefetches?: boolean
  /** Delivers this message and the next at once. Without a next one, this one comes twice. */
  readonly deliverTwo?: () => readonly Delivery[]
}

/** A message that a consumer has got. */
export interface Delivery {
  readonly statement: Statement
  /** A job's `poll` has none yet. It is still held, and becomes the worker's first step. */
  readonly reply?: Reply
  readonly poll?: Command
  /** The index of the replica that sent the poll. It is not the consumer's if another one has the job's lock. */
  readonly replica?: number
  /** Resolves when the consumer has acknowledged it, or waits for the next. A poller never tells. */
  readonly settled: Promise<void> | undefined
  /** Where its acknowledgement arrives, if that has a connection of its own. */
  readonly connection?: Connection
}

/** A message with a TTL. In a queue without a consumer, it waits until that sends it to another queue. */
export interface DelayedMessage {
  readonly queue: string
  readonly ttlMs: number
  readonly round: number
  /** The step in which it expires. */
  readonly statement: Statement
  expire(): void
}

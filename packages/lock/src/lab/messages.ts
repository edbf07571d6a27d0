import type { Message } from '@lockstep/process'
import type { LockScripts } from '../redis/scripts.ts'
import type { KeyState } from './redis/redis-data.ts'

/** What people can book seats for. Each show has a lock of its own. */
export const shows = ['opera', 'ballet'] as const
export type Show = (typeof shows)[number]

/** Why a box office sold no seat. The database was not changed. */
export type Refusal = 'timeout' | 'unavailable' | 'lost' | 'database-silent' | 'token-refused'

/** The port of the asker numbers its questions, and an answer repeats the number as `re`. */
type Answer<Type extends string, Fields = object> = Message & {
  readonly type: Type
  readonly re: number
} & Readonly<Fields>

/** A question, which the port of the asker numbers. */
type Question<Type extends string, Fields = object> = Message & {
  readonly type: Type
  readonly id: number
} & Readonly<Fields>

export type Book = Question<'Book', { show: Show }>
/** Runs one of the scripts of the locks. */
export type Eval = Question<
  'Eval',
  { script: keyof LockScripts; keys: readonly string[]; values: readonly string[] }
>
export type Subscribe = Question<'Subscribe', { channel: string }>
/** Asks for an answer once the replica has everything (`WAIT`). */
export type Wait = Question<'Wait'>
export type Read = Question<'Read', { show: Show; token: number }>
export type Write = Question<'Write', { show: Show; token: number; sold: number }>

/** The answer of a script. `run` tells the server processes of Redis apart. */
export type Evaled = Answer<'Evaled', { answer: readonly string[]; run: number }>
export type Subscribed = Answer<'Subscribed', { run: number }>
export type Waited = Answer<'Waited'>

/** All data of a Redis, for its replica. The copies of one `run` of the server are numbered. */
export interface Copy extends Message {
  readonly type: 'Copy'
  readonly run: number
  readonly number: number
  readonly states: readonly KeyState[]
}
/** The replica has this copy. */
export interface Copied extends Message {
  readonly type: 'Copied'
  readonly run: number
  readonly number: number
}

/** A message of a channel to which the receiver has subscribed. */
export interface Published extends Message {
  readonly type: 'Published'
  readonly channel: string
  readonly text: string
}

/** How many seats of a show are sold. */
export type Sold = Answer<'Sold', { sold: number }>
export type Written = Answer<'Written'>
/** The database has seen a higher token. */
export type TokenRefused = Answer<'TokenRefused', { highest: number }>

/** Stands in a sale for the fencing token that the textbook's lock does not have. */
export const noToken = -1

export type Booked = Answer<'Booked', { seat: number; token: number }>
export type NotBooked = Answer<'NotBooked', { why: Refusal }>
/** The database has not answered the write, so the seat may be sold or not. */
export type InDoubt = Answer<'InDoubt'>

/** Every message of the lab, beside those of ZAB and Raft. */
export type LabMessage =
  | Book
  | Booked
  | NotBooked
  | InDoubt
  | Eval
  | Evaled
  | Subscribe
  | Subscribed
  | Published
  | Wait
  | Waited
  | Copy
  | Copied
  | Read
  | Write
  | Sold
  | Written
  | TokenRefused

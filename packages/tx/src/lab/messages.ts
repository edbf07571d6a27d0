import type { Fact, Message, NodeId, Reply } from '@lockstep/process'
import type { BranchEnd } from '../core/resource.ts'
import type { LabMode } from './config.ts'

/** A question. The port that asks adds the number. */
interface Question extends Message {
  readonly id: number
}

/** A client asks a node to move money. */
export interface Transfer extends Question {
  readonly type: 'Transfer'
  readonly from: NodeId
  readonly to: NodeId
  readonly account: number
  readonly amount: number
}

/** The end of a transfer, as the node knows it. */
export interface Transferred extends Reply {
  readonly type: 'Transferred'
  readonly transaction: string
  readonly isCommitted: boolean
  /** Why nothing was moved. Empty after a commit. */
  readonly why: string
}

/** Nobody knows how the transfer ended. */
export interface Doubtful extends Reply {
  readonly type: 'Doubtful'
  readonly why: string
  readonly fact?: Fact
}

/** A statement of a transaction: change one account. */
export interface Change extends Question {
  readonly type: 'Change'
  readonly branch: string
  /** Counts the statements of this branch from 1. A bank carries out none without those before it. */
  readonly statement: number
  readonly account: number
  readonly amount: number
}

/** A program that knows nothing of transactions brings money. */
export interface Deposit extends Question {
  readonly type: 'Deposit'
  readonly account: number
  readonly amount: number
}

/** The id that a bank gave a branch, and the incarnation of the bank at that time. */
export interface Xid {
  readonly number: number
  readonly incarnation: number
}

/** Asks a bank to do something with a whole branch. */
export interface BranchRequest extends Question {
  readonly type: 'Prepare' | 'CommitAlone' | 'Commit' | 'Rollback'
  readonly branch: string
  readonly xid?: Xid
}

/** Asks how a branch ended. With an xid, the bank looks only at that. */
export interface EndOf extends Question {
  readonly type: 'EndOf'
  readonly branch: string
  readonly xid?: Xid
}

/** Asks a bank to reserve what a transaction takes from an account. */
interface Try extends Question {
  readonly type: 'Try'
  readonly branch: string
  /** Counts the tries of this branch from 1. */
  readonly number: number
  readonly account: number
  readonly amount: number
}

/** Asks a bank to use what was reserved, or to give it back. */
interface EndTries extends Question {
  readonly type: 'Confirm' | 'Cancel'
  readonly branch: string
}

/** Asks a bank to change an account at once, as a step of a saga. */
interface Move extends Question {
  readonly type: 'Move'
  /** The key of the step. */
  readonly branch: string
  readonly account: number
  readonly amount: number
}

/** Asks a bank to undo a step of a saga. */
interface MoveBack extends Question {
  readonly type: 'MoveBack'
  readonly branch: string
}

/** Asks which branches are prepared. */
interface FindPrepared extends Question {
  readonly type: 'FindPrepared'
  readonly prefix: string
}

/** A plain read of one account, which takes no lock and waits for none. */
export interface Read extends Question {
  readonly type: 'Read'
  readonly account: number
}

/** What a read finds. */
export interface Statement extends Reply {
  readonly type: 'Statement'
  readonly mode: LabMode
  readonly balance: number
  /** The transactions whose effect the balance has, in their order. */
  readonly transactions: readonly string[]
}

/** Asks a bank for everything that it holds. */
interface Count extends Question {
  readonly type: 'Count'
}

/** The statement, the promise or the commit was carried out. */
interface Done extends Reply {
  readonly type: 'Changed' | 'Promised' | 'Committed' | 'Tried' | 'Moved' | 'MovedBack'
  /** After a statement of a branch. */
  readonly xid?: Xid
}

/** The bank did not do it. */
interface Refused extends Reply {
  readonly type: 'Refused'
  readonly text: string
  readonly fact?: Fact
  /** Whether the same request can succeed once another transaction has ended. */
  readonly isLocked?: boolean
}

/** How a branch ended. */
interface Ended extends Reply {
  readonly type: 'Ended'
  readonly end: BranchEnd
  /** Of the bank, where it looked at an xid. */
  readonly incarnation?: number
}

/** The names of prepared branches. */
export interface Found extends Reply {
  readonly type: 'Found'
  readonly branches: readonly string[]
}

/** What one transaction changed in a bank, all accounts together. */
export interface Booking {
  readonly transaction: string
  readonly amount: number
}

/** Everything that a bank holds. */
export interface Counted extends Reply {
  readonly type: 'Counted'
  /** The money of all accounts. */
  readonly money: number
  /** The part of the money that is reserved. A bank that locks accounts has no such part. */
  readonly reserved?: number
  /** The money that came from outside. Only banks that undo their changes take any. */
  readonly deposited?: number
  /** The parts that cannot be undone because another transaction has overwritten them. */
  readonly overwritten?: number
  readonly bookings: readonly Booking[]
  /** The branches that wait for a decision. */
  readonly prepared: readonly string[]
}

/** What all banks hold at one moment. */
export interface Audit {
  readonly type: 'audited'
  readonly money: number
  readonly reserved?: number
  readonly deposited: number
  /** Only the banks of AT count this. */
  readonly overwritten?: number
  readonly bookings: readonly Booking[]
  readonly prepared: readonly string[]
}

/** A change of one account. */
export interface Posting {
  readonly bank: NodeId
  readonly account: number
  readonly amount: number
}

/** A request to a service, with the token of its transaction. */
export interface Call extends Question {
  readonly type: 'Call'
  readonly token: string
  readonly postings: readonly Posting[]
}

/** The answer of a service, with its vote. */
export interface Answered extends Reply {
  readonly type: 'Answered'
  readonly vote: string
  readonly refusal: string | null
  /** The number of parts in the vote, for the pictures. */
  readonly parts: number
}

/** What the token of an order asks for, for the pictures. */
export type OrderKind = 'commit' | 'rollback' | 'list' | 'sweep'

/** An order to a service. */
export interface Order extends Question {
  readonly type: 'Order'
  readonly token: string
  readonly kind: OrderKind
}

/** The answer to an order. */
export interface Obeyed extends Reply {
  readonly type: 'Obeyed'
  readonly token: string
  readonly kind: OrderKind
}

/** What passes between a service and its caller. */
export type ServiceMessage = Call | Answered | Order | Obeyed
/** What a bank is asked that locks accounts, or undoes changes. */
export type BankRequest = Change | Deposit | BranchRequest | EndOf | FindPrepared | Read | Count
/** What a bank is asked that reserves money. */
export type FencedRequest = Move | MoveBack | Try | EndTries | EndOf | FindPrepared | Read | Count
/** What a bank answers. */
export type BankReply = Done | Refused | Ended | Found | Statement | Counted
/** Every message of this lab. */
export type LabMessage =
  | Transfer
  | Transferred
  | Doubtful
  | BankRequest
  | FencedRequest
  | BankReply
  | ServiceMessage

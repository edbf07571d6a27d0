import type { AbortSignal, Clock } from '@lockstep/process'
import { type ErrorKind, messageOf } from '@lockstep/process/async'
import { kindOf } from '../core/failure-kind.ts'
import { carriedTokens } from '../core/fencing-tokens.ts'
import { randomId } from '../core/jitter.ts'
import type { Branch, BranchEnd, BranchOptions } from '../core/resource.ts'
import { transactionOf } from '../core/transaction-id.ts'
import { asciiJson } from '../core/stored-value.ts'
import { transactionOver, TxError, type TxErrorCode } from '../core/tx-error.ts'
import type { ServiceRules } from './rules.ts'
import { type Key, messageIn } from './token.ts'
import {
  type BranchDecision,
  headerLengthMax,
  hopsMax,
  type Join,
  type PreparedBranch,
  branchesLengthMax,
  type Vote,
  voteSchema,
} from './wire.ts'

/** A service's response to an application request. */
export interface CallResponse<Value> {
  readonly isOk: boolean
  readonly vote: string | undefined
  readonly value: Value
  /** Describes a response that has no vote. */
  readonly describe: () => Promise<string>
  /** The kind of the error if it has no vote. Default: `unavailable`. */
  readonly kind?: ErrorKind
}

/** Makes one request in the transaction. `send` delivers the token, and brings back the vote. */
export type Call = <Value>(
  send: (token: string, signal: AbortSignal | undefined) => Promise<CallResponse<Value>>,
) => Promise<Value>

/** The parts of the resource that a branch uses. */
export interface BranchContext<Session> {
  readonly name: string
  readonly key: Key
  readonly clock: Clock
  readonly rules: ServiceRules
  sessionOf(call: Call, transaction: string): Session
  end(branchDecision: BranchDecision): Promise<BranchEnd>
}

/** The calls of one transaction to one service. Each has prepared its branches before its response. */
export class ServiceBranch<Session> implements Branch<Session> {
  readonly session: Session
  readonly #options: BranchOptions
  readonly #context: BranchContext<Session>
  readonly #tx: string
  /** The branches that the votes have named, in order. Only these can commit. */
  readonly #branches: PreparedBranch[] = []
  #inFlight = 0
  #isOpen = true
  #rollbackOnly: Error | undefined

  constructor(options: BranchOptions, context: BranchContext<Session>) {
    this.#options = options
    this.#context = context
    this.#tx = transactionOf(options.id)
    this.session = context.sessionOf((send) => this.#call(send), this.#tx)
  }

  async changes(): Promise<string | undefined> {
    this.#isOpen = false
    if (this.#rollbackOnly !== undefined) throw this.#rollbackOnly
    if (this.#inFlight > 0)
      throw this.#error('rolled-back', 'the work ended before one of its calls', 'invalid')
    return this.#branches.length === 0 ? undefined : JSON.stringify(this.#branches)
  }

  prepare(): Promise<void> {
    return Promise.resolve()
  }

  quickVote(): (() => Promise<string>) | undefined {
    return this.#branches.length === 0 ? undefined : async () => (await this.changes()) ?? ''
  }

  async commit(): Promise<void> {
    if (this.#branches.length === 0) return
    const end = await this.#context.end({ tx: this.#tx, decision: 'commit', parts: this.#branches })
    if (end !== 'committed') throw new TxError('outcome-unknown', `the branches are ${end}`)
  }

  /** Rolls back only the named branches, because those of the transaction's other calls must stay. */
  async rollback(): Promise<void> {
    this.#isOpen = false
    await this.#discard(this.#branches.splice(0))
  }

  async #call<Value>(
    send: (token: string, signal: AbortSignal | undefined) => Promise<CallResponse<Value>>,
  ): Promise<Value> {
    if (!this.#isOpen) throw transactionOver(this.#tx)
    if (this.#rollbackOnly !== undefined) throw this.#rollbackOnly
    const token = this.#context.key.sign('join', this.#join())
    let response: CallResponse<Value>
    this.#inFlight++
    try {
      response = await send(token, this.#options.signal)
    } catch (error) {
      const { signal } = this.#options
      const failure = this.#withoutVote(
        false,
        `did not answer: ${messageOf(error)}`,
        kindOf(error),
        error,
      )
      throw signal?.aborted === true ? signal.reason : failure
    } finally {
      this.#inFlight--
    }
    const vote = this.#voteIn(response.vote, token)
    if (vote !== undefined) await this.#acceptVote(vote, response.isOk)
    else {
      // Mark the transaction rollback-only before anything else is awaited.
      const { isOk, kind } = response
      const failure = this.#withoutVote(isOk, 'answered without a valid vote', kind)
      throw this.#error(
        'rolled-back',
        `${failure.message}: ${await response.describe()}`,
        failure.kind,
      )
    }
    return response.value
  }

  #join(): Join {
    const { passedOn: propagated, timeoutMs, isReadOnly } = this.#options
    const { mode = 'xa', hops = 0, deadline, transaction } = propagated ?? {}
    if (hops >= hopsMax)
      throw this.#error(
        'invalid-option',
        `a transaction can pass through ${hopsMax} services in a row`,
      )
    const ms = Math.ceil(deadline?.leftMs ?? timeoutMs)
    const tokens = transaction && carriedTokens.get(transaction)
    const call = randomId(this.#context.clock)
    return {
      tx: this.#tx,
      mode,
      ms,
      hops: hops + 1,
      call,
      ...(isReadOnly === true && { isReadOnly }),
      ...(tokens && { tokens: [...tokens] }),
    }
  }

  #voteIn(vote: string | undefined, token: string): Vote | undefined {
    if (vote === undefined || vote.length > headerLengthMax) return undefined
    if (!this.#context.key.hasSigned({ respondsTo: token }, vote)) return undefined
    try {
      return messageIn(vote, voteSchema)
    } catch {
      return undefined
    }
  }

  async #acceptVote({ parts: branches, hasFailed }: Vote, isOk: boolean): Promise<void> {
    const { name, rules } = this.#context
    const action = rules.afterCall({ isOk, vote: hasFailed ? 'failed' : 'yes' })
    let refusal = this.#isOpen ? undefined : transactionOver(this.#tx)
    if (action === 'rollback-only')
      refusal ??= this.#error(
        'rolled-back',
        `'${name}' answered with success, but its work has failed`,
      )
    if (
      action === 'accept' &&
      asciiJson([...this.#branches, ...branches]).length > branchesLengthMax
    ) {
      const text = `the transaction has too many branches in '${name}'. Do more work in each call`
      refusal ??= this.#error('invalid-option', text)
    }
    this.#rollbackOnly ??= refusal
    if (action === 'accept' && refusal === undefined) this.#branches.push(...branches)
    else await this.#discard(branches)
    if (refusal !== undefined) throw refusal
  }

  #withoutVote(
    isOk: boolean,
    what: string,
    kind: ErrorKind = 'unavailable',
    cause?: unknown,
  ): TxError {
    const warning = isOk ? '. If its handler did not join, its changes have committed alone' : ''
    const failure = this.#error(
      'rolled-back',
      `'${this.#context.name}' ${what}${warning}`,
      kind,
      cause,
    )
    if (this.#context.rules.afterCall({ isOk, vote: 'missing' }) === 'rollback-only')
      this.#rollbackOnly ??= failure
    return failure
  }

  #error(code: TxErrorCode, text: string, kind?: ErrorKind, cause?: unknown): TxError {
    return new TxError(code, text, { transaction: this.#tx, kind, cause })
  }

  /** Rolls branches back. Recovery handles any that this misses. */
  async #discard(branches: readonly PreparedBranch[]): Promise<void> {
    if (branches.length > 0)
      await this.#context
        .end({ tx: this.#tx, decision: 'rollback', parts: branches })
        .catch(() => undefined)
  }
}

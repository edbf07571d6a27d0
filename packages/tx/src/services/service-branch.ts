import type { AbortSignal, Clock } from '@lockstep/process'
import { messageOf } from '@lockstep/process/async'
import { uniqueText } from '../core/jitter.ts'
import type { Branch, BranchEnd, BranchOptions } from '../core/resource.ts'
import { TxError } from '../core/tx-error.ts'
import type { ServiceRules } from './rules.ts'
import { type Key, messageIn } from './token.ts'
import {
  type Ending,
  headerLengthMax,
  hopsMax,
  type Join,
  type Part,
  partsLengthMax,
  type Vote,
  voteSchema,
} from './wire.ts'

/** The answer of a service to a request of the program. */
export interface Answered<Value> {
  readonly isOk: boolean
  readonly vote: string | undefined
  readonly value: Value
  /** Says what came instead of a vote. */
  readonly describe: () => Promise<string>
}

/** Makes one request in the transaction. `send` delivers the token, and brings back the vote. */
export type Call = <Value>(
  send: (token: string, signal: AbortSignal | undefined) => Promise<Answered<Value>>,
) => Promise<Value>

/** What a branch needs of its resource. */
export interface BranchHome<Session> {
  readonly name: string
  readonly key: Key
  readonly clock: Clock
  readonly rules: ServiceRules
  sessionOf(call: Call): Session
  end(ending: Ending): Promise<BranchEnd>
}

/** The calls of one transaction to one service. Each has prepared its parts before it was answered. */
export class ServiceBranch<Session> implements Branch<Session> {
  readonly session: Session
  readonly #options: BranchOptions
  readonly #home: BranchHome<Session>
  readonly #tx: string
  /** What the votes have named, in their order. Only these parts can commit. */
  readonly #parts: Part[] = []
  #inFlight = 0
  #isOpen = true
  #doom: Error | undefined

  constructor(options: BranchOptions, home: BranchHome<Session>) {
    this.#options = options
    this.#home = home
    this.#tx = options.id.slice(0, options.id.lastIndexOf('/'))
    this.session = home.sessionOf((send) => this.#call(send))
  }

  async changes(): Promise<string | undefined> {
    this.#isOpen = false
    if (this.#doom !== undefined) throw this.#doom
    if (this.#inFlight > 0)
      throw new TxError('rolled-back', 'the work ended before one of its calls')
    return this.#parts.length === 0 ? undefined : JSON.stringify(this.#parts)
  }

  prepare(): Promise<void> {
    return Promise.resolve()
  }

  quickVote(): (() => Promise<string>) | undefined {
    return this.#parts.length === 0 ? undefined : async () => (await this.changes()) ?? ''
  }

  async commit(): Promise<void> {
    if (this.#parts.length === 0) return
    const end = await this.#home.end({ tx: this.#tx, decision: 'commit', parts: this.#parts })
    if (end !== 'committed') throw new TxError('outcome-unknown', `the parts are ${end}`)
  }

  /** Ends only the named parts. Another call of the same transaction may have parts there that must stay. */
  async rollback(): Promise<void> {
    this.#isOpen = false
    await this.#discard(this.#parts.splice(0))
  }

  async #call<Value>(
    send: (token: string, signal: AbortSignal | undefined) => Promise<Answered<Value>>,
  ): Promise<Value> {
    if (!this.#isOpen) throw this.#over()
    if (this.#doom !== undefined) throw this.#doom
    const token = this.#home.key.sign('join', this.#join())
    let answered: Answered<Value>
    this.#inFlight++
    try {
      answered = await send(token, this.#options.signal)
    } catch (error) {
      const { signal } = this.#options
      const failure = this.#withoutVote(false, `did not answer: ${messageOf(error)}`, error)
      throw signal?.aborted === true ? signal.reason : failure
    } finally {
      this.#inFlight--
    }
    const vote = this.#voteIn(answered.vote, token)
    if (vote !== undefined) await this.#take(vote, answered.isOk)
    else {
      // The transaction is doomed before anything else is awaited.
      const failure = this.#withoutVote(answered.isOk, 'answered without a valid vote')
      throw new TxError('rolled-back', `${failure.message}: ${await answered.describe()}`)
    }
    return answered.value
  }

  #join(): Join {
    const { passedOn, timeoutMs } = this.#options
    const { mode = 'xa', hops = 0, deadline } = passedOn ?? {}
    if (hops >= hopsMax)
      throw new TxError(
        'invalid-option',
        `a transaction can pass through ${hopsMax} services in a row`,
      )
    const ms = Math.ceil(deadline?.leftMs ?? timeoutMs)
    return { tx: this.#tx, mode, ms, hops: hops + 1, call: uniqueText(this.#home.clock) }
  }

  #voteIn(vote: string | undefined, token: string): Vote | undefined {
    if (vote === undefined || vote.length > headerLengthMax) return undefined
    if (!this.#home.key.hasSigned({ answers: token }, vote)) return undefined
    try {
      return messageIn(vote, voteSchema)
    } catch {
      return undefined
    }
  }

  async #take({ parts, hasFailed }: Vote, isOk: boolean): Promise<void> {
    const { name, rules } = this.#home
    const fate = rules.afterCall({ isOk, vote: hasFailed ? 'failed' : 'yes' })
    let refusal = this.#isOpen ? undefined : this.#over()
    if (fate === 'doom')
      refusal ??= new TxError(
        'rolled-back',
        `'${name}' answered with success, but its work has failed`,
      )
    if (fate === 'count' && JSON.stringify([...this.#parts, ...parts]).length > partsLengthMax) {
      const text = `the transaction has too many parts in '${name}'. Do more work in each call`
      refusal ??= new TxError('invalid-option', text)
    }
    this.#doom ??= refusal
    if (fate === 'count' && refusal === undefined) this.#parts.push(...parts)
    else await this.#discard(parts)
    if (refusal !== undefined) throw refusal
  }

  #withoutVote(isOk: boolean, what: string, cause?: unknown): TxError {
    const warning = isOk ? '. If its handler did not join, its changes have committed alone' : ''
    const failure = new TxError('rolled-back', `'${this.#home.name}' ${what}${warning}`, { cause })
    if (this.#home.rules.afterCall({ isOk, vote: 'missing' }) === 'doom') this.#doom ??= failure
    return failure
  }

  /** Recovery finds what this leaves. */
  async #discard(parts: readonly Part[]): Promise<void> {
    if (parts.length > 0)
      await this.#home.end({ tx: this.#tx, decision: 'rollback', parts }).catch(() => undefined)
  }

  #over(): TxError {
    return new TxError('transaction-over', `${this.#tx} has ended already`)
  }
}

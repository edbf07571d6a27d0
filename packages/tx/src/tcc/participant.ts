/**
 * Try, confirm and cancel, for business data that cannot stay locked until the end of a transaction.
 *
 * A try reserves, such as ten euros of a balance, and commits immediately. Later a confirm uses what was
 * reserved, or a cancel releases it. The fence of each branch is stored in the business database, and changes
 * in the same local transaction as the business data. So every request may come any number of times, and in
 * any order.
 *
 * Source: Pat Helland, 'Life beyond distributed transactions', 2007, section 5 (tentative operations).
 */
import type { AbortSignal, Milliseconds } from '@lockstep/process'
import { withoutTransactions } from '@lockstep/process/internal'
import { labRules, type WithLabRules } from '../core/lab-rules.ts'
import { TxError } from '../core/tx-error.ts'
import { asRestored } from '../core/typed-values.ts'
import { watchInput } from '../core/watched-input.ts'
import type { AnyAction, TccActions } from './action.ts'
import type { Fence, FenceChange, Fences, TriedCall } from './fence.ts'
import { soundTccRules, type TccRules } from './rules.ts'
import { restoredCall, storedCall } from './tried-call.ts'

/** A try request. */
export interface Try {
  /** Counts the tries of this branch from 1. A repeated request has the same number. */
  readonly number: number
  readonly action: string
  readonly input: unknown
}

/** The database timeout of a confirm or cancel. After it, recovery retries. */
const phaseTwoTimeoutMs: Milliseconds = 60_000
/** The maximum number of characters of all calls of one branch, as JSON. */
const callsLengthMax = 1 << 20

/** Runs tries, confirms and cancels in one business database. */
export class TccParticipant<Session> {
  readonly #fences: Fences<Session>
  readonly #actions: TccActions<Session>
  readonly #rules: TccRules

  constructor(
    fences: Fences<Session>,
    actions: TccActions<Session>,
    options: WithLabRules<TccRules> = {},
  ) {
    this.#fences = fences
    this.#actions = actions
    this.#rules = options[labRules] ?? soundTccRules
  }

  /**
   * Runs a try. Resolves with what the action returned, also for a duplicate request. The action gets the
   * signal.
   *
   * @throws {TxError} `suspended` if the branch has ended already, for example by a cancel that overtook it.
   */
  async try(
    branch: string,
    request: Try,
    timeoutMs: Milliseconds,
    signal?: AbortSignal,
  ): Promise<unknown> {
    const action = this.#action(request.action)
    const given = asRestored(request.input)
    return await this.#fences.change(branch, timeoutMs, async (session, fence) => {
      const handling = this.#rules.onTry(fence, request.number)
      if (handling === 'refuse') {
        const text = `a try of '${request.action}' arrived too late (suspension): ${branch} is ${fence.state}`
        throw new TxError('suspended', text)
      }
      const first = fence.calls[request.number - 1]
      if (handling === 'repeat') return { value: first && restoredCall(first).result }
      const restored = watchInput(request.action, given)
      const result = asRestored(await action.try(session, given as never, signal))
      const calls = [...fence.calls, storedCall(request.action, restored(), result)]
      checkLength(calls)
      return { value: result, fence: { state: fence.state, calls } }
    })
  }

  /** Confirms all tries. Returns the branch's actual state. */
  confirm(branch: string): Promise<Fence['state']> {
    return this.#end(branch, async (session, fence) => {
      if (this.#rules.onConfirm(fence) !== 'run') return { value: fence.state }
      for (const { action, input, result } of fence.calls.map(restoredCall))
        await this.#action(action).confirm(session, input as never, result as never)
      return { value: 'confirmed', fence: { ...fence, state: 'confirmed' } }
    })
  }

  /** Cancels all tries, the last one first. Returns the branch's actual state. */
  cancel(branch: string): Promise<Fence['state']> {
    return this.#end(branch, async (session, fence) => {
      if (this.#rules.onCancel(fence) !== 'run') return { value: fence.state }
      for (const { action, input, result } of fence.calls.map(restoredCall).toReversed())
        await this.#action(action).cancel(session, input as never, result as never)
      return { value: 'cancelled', fence: { ...fence, state: 'cancelled' } }
    })
  }

  /** The caller may be in another transaction, whose rollback must not undo a confirm or a cancel. */
  #end(
    branch: string,
    work: (session: Session, fence: Fence) => Promise<FenceChange<Fence['state']>>,
  ): Promise<Fence['state']> {
    return withoutTransactions(() => this.#fences.change(branch, phaseTwoTimeoutMs, work))
  }

  #action(name: string): AnyAction<Session> {
    const action = Object.hasOwn(this.#actions, name) ? this.#actions[name] : undefined
    if (action !== undefined) return action
    const known = Object.keys(this.#actions).join(', ')
    throw new TxError(
      'invalid-option',
      `there is no action '${name}'; the participant has: ${known}`,
    )
  }
}

function checkLength(calls: readonly TriedCall[]): void {
  const { length } = JSON.stringify(calls.map((call) => ({ ...call, types: undefined })))
  if (length <= callsLengthMax) return
  const text = `the inputs and results of one branch have ${length} characters, and may have ${callsLengthMax}`
  throw new TxError('invalid-option', text)
}

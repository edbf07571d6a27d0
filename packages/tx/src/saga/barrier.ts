import type { Milliseconds } from '@lockstep/process'
import { warnOfMisspelling } from '@lockstep/process/internal'
import { blockingGlobalAccess } from '../core/current.ts'
import { asRestored } from '../core/typed-values.ts'
import type { Fences } from '../tcc/fence.ts'
import { isSagaKey } from '../tcc/saga-keys.ts'
import { restoredCall, storedCall } from '../tcc/tried-call.ts'
import { TxError } from '../core/tx-error.ts'
import { inBarrierScope, withOwnConnection } from './barrier-scope.ts'

/** The database timeout of a step or its compensation. */
const timeoutMs: Milliseconds = 60_000

/** The action in the fence of a step that has failed after a transaction within it had committed. */
const committedApart = 'committed-apart'

/** Options of one step. */
export interface BarrierOptions {
  /** The `key` that the step was given, if the barrier's key is derived from it. A cleanup finds the saga by it. */
  readonly sagaKey?: string
}

/**
 * Lets the steps of sagas change a business database exactly once, despite duplicate or late requests. A
 * fence record of each step commits together with the business data.
 *
 * A barrier needs no coordinator. A service can call `run` with the idempotency key of each request, if the
 * work writes only by its session. A transactional method of the starter needs `idempotent` instead.
 */
export class Barrier<Session> {
  readonly #fences: Fences<Session>

  constructor(fences: Fences<Session>) {
    this.#fences = fences
  }

  /**
   * Runs a step. If the same key comes again, this returns the first result and runs nothing.
   *
   * @throws {TxError} `suspended` if the step was compensated before it arrived, or `invalid-option`.
   */
  run<Result>(
    key: string,
    work: (session: Session) => Promise<Result>,
    options: BarrierOptions = {},
  ): Promise<Result> {
    warnOfMisspelling(options, ['sagaKey'])
    const { sagaKey } = options
    if (sagaKey !== undefined && !isSagaKey(sagaKey))
      return Promise.reject(
        new TxError('invalid-option', 'sagaKey must be the key that the step was given'),
      )
    return inBarrierScope(this.#fences, timeoutMs, (scope) =>
      this.#run(key, work, sagaKey).catch(async (error: unknown) => {
        if (scope.hasCommittedApart) await this.#refuseRetries(key)
        throw error
      }),
    )
  }

  /** Runs the application's work, whose other statements are not part of the barrier's transaction. */
  #apart<Result>(work: () => Promise<Result>): Promise<Result> {
    return withOwnConnection(this.#fences, () => blockingGlobalAccess('a Barrier', work))
  }

  #refuseRetries(key: string): Promise<void> {
    const call = { action: committedApart, input: null, result: null }
    return this.#fences.change(key, timeoutMs, async (_, { state }) => ({
      value: undefined,
      ...(state === 'trying' && { fence: { state: 'cancelled', calls: [call] } }),
    }))
  }

  #run<Result>(
    key: string,
    work: (session: Session) => Promise<Result>,
    sagaKey: string | undefined,
  ): Promise<Result> {
    return this.#fences.change(key, timeoutMs, async (session, { state, calls }) => {
      if (calls[0]?.action === committedApart) {
        const text = `${key} has failed after a transactional method within it had committed, and a retry would repeat that. Mark the method as idempotent instead`
        throw new TxError('invalid-option', text)
      }
      if (state === 'cancelled')
        throw new TxError('suspended', `${key} was compensated before it arrived (suspension)`)
      const [done] = calls
      if (done !== undefined) return { value: restoredCall(done).result as Result }
      const result = asRestored(await this.#apart(() => work(session)))
      const call = storedCall('step', sagaKey ?? null, result)
      return { value: result as Result, fence: { state: 'confirmed', calls: [call] } }
    })
  }

  /**
   * Compensates a step, with the result that `run` returned. If the step never arrived, nothing runs (an
   * empty rollback), and the step will be refused.
   */
  async undo(
    key: string,
    work: (session: Session, result: never) => Promise<unknown>,
  ): Promise<void> {
    await inBarrierScope(this.#fences, timeoutMs, () =>
      this.#fences.change(key, timeoutMs, async (session, { state, calls }) => {
        if (state === 'cancelled') return { value: undefined }
        for (const { result } of calls.map(restoredCall))
          await this.#apart(() => work(session, result as never))
        return { value: undefined, fence: { state: 'cancelled', calls } }
      }),
    )
  }
}

import type { Branch, BranchEnd, BranchKey, BranchOptions, Resource } from '../core/resource.ts'
import { transactionOver, TxError } from '../core/tx-error.ts'
import type { TccActions, TccCalls } from './action.ts'
import { type Fences, outcomeByState } from './fence.ts'
import { TccParticipant } from './participant.ts'

/**
 * A business database whose branch of a transaction is reserved, and later confirmed or cancelled. No row
 * stays locked while the other participants work.
 *
 * For the coordinator a committed try is a prepare. So its log, its recovery and its errors are those of
 * every other resource, and one transaction can have both kinds.
 */
export class TccResource<Session, Actions extends TccActions<Session>>
  implements Resource<TccCalls<Actions>>
{
  readonly kind = 'tcc'
  readonly #fences: Fences<Session>
  readonly #names: readonly string[]
  readonly #participant: TccParticipant<Session>

  constructor(fences: Fences<Session>, actions: Actions) {
    this.#fences = fences
    this.#names = Object.keys(actions)
    this.#participant = new TccParticipant(fences, actions)
  }

  begin(options: BranchOptions): Promise<Branch<TccCalls<Actions>>> {
    const { id } = options
    const tries = new Tries(options, this.#participant)
    const calls = this.#names.map((name) => [name, (input: unknown) => tries.call(name, input)])
    return Promise.resolve({
      session: Object.fromEntries(calls) as TccCalls<Actions>,
      changes: () => tries.end(),
      // The tries have committed already, and nobody else may end them.
      prepare: () => Promise.resolve(),
      commit: async () => {
        if (tries.count > 0) await this.#commit(id)
      },
      rollback: async () => {
        if (tries.close() > 0) await this.#participant.cancel(id).catch(() => undefined)
      },
    })
  }

  prepared(prefix: string): Promise<readonly string[]> {
    return this.#fences.trying(prefix)
  }

  async finish({ id }: BranchKey, decision: 'commit' | 'rollback'): Promise<BranchEnd> {
    const state =
      decision === 'commit'
        ? await this.#participant.confirm(id)
        : await this.#participant.cancel(id)
    // A confirm that leaves the branch open has found no try.
    return state === 'trying' ? 'unknown' : outcomeByState[state]
  }

  async endOf({ id }: BranchKey): Promise<BranchEnd> {
    const fence = await this.#fences.read(id)
    return fence === undefined ? 'unknown' : outcomeByState[fence.state]
  }

  async #commit(branch: string): Promise<void> {
    const state = await this.#participant.confirm(branch)
    if (state === 'confirmed') return
    throw new TxError('rolled-back', 'somebody else has cancelled what was reserved')
  }
}

/** The tries of one branch, one after the other. */
class Tries {
  readonly #branch: BranchOptions
  readonly #participant: Pick<TccParticipant<never>, 'try'>
  #isOpen = true
  #count = 0
  #last: Promise<unknown> = Promise.resolve()

  constructor(branch: BranchOptions, participant: Pick<TccParticipant<never>, 'try'>) {
    this.#branch = branch
    this.#participant = participant
  }

  /** The number of tries that were requested. */
  get count(): number {
    return this.#count
  }

  /** Reserves after the tries before it. Once one has failed, the branch can only be cancelled. */
  call(action: string, input: unknown): Promise<unknown> {
    if (!this.#isOpen) return Promise.reject(transactionOver(this.#branch.id))
    const number = ++this.#count
    const { id, timeoutMs, signal } = this.#branch
    const run = (): Promise<unknown> =>
      this.#participant.try(id, { number, action, input }, timeoutMs, signal)
    const called = this.#last.then(run)
    this.#last = called
    // The application gets a failure from its own call, and the coordinator from `end`.
    called.catch(() => undefined)
    return called
  }

  /** Returns the evidence of the changes. Rejects with the first failure. */
  async end(): Promise<string | undefined> {
    if (!this.#isOpen) throw transactionOver(this.#branch.id)
    this.#isOpen = false
    await this.#last
    return this.#count === 0 ? undefined : ''
  }

  /** Refuses everything from now on. Returns the number of tries that may have to be cancelled. */
  close(): number {
    this.#isOpen = false
    return this.#count
  }
}

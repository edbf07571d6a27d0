import type { AbortSignal } from '@lockstep/process'
import type { Branch, BranchEnd, BranchKey, BranchOptions, Resource } from '../core/resource.ts'
import type { TccCalls } from '../tcc/action.ts'
import type { Fences } from '../tcc/fence.ts'
import { TccResource } from '../tcc/tcc-resource.ts'

/**
 * Something that a participant does at once, and can undo. Each function runs in a local transaction.
 * Input and result are stored as JSON.
 */
export interface SagaAction<Session, Input, Result> {
  /** Makes the change. If it throws, nothing was changed, and everybody is rolled back. */
  run(session: Session, input: Input, signal?: AbortSignal): Promise<Result>
  /** Undoes the change. If it throws, it is called again until it succeeds. */
  undo(session: Session, input: Input, result: Result): Promise<unknown>
}

/** Any action, whatever it takes and returns. */
type AnySagaAction<Session> = SagaAction<Session, never, unknown> & {
  undo(session: Session, input: never, result: never): Promise<unknown>
}

/** The actions of a participant. Databases remember their names, so a name must never change. */
export type SagaActions<Session> = Readonly<Record<string, AnySagaAction<Session>>>

/** The same actions with the words of `TccResource`. There is nothing left to confirm. */
type Tried<Actions extends SagaActions<never>> = {
  readonly [Name in keyof Actions]: {
    readonly try: Actions[Name]['run']
    readonly confirm: () => Promise<unknown>
    readonly cancel: Actions[Name]['undo']
  }
}

/**
 * A business database that makes its part of a transaction at once, and undoes it after a rollback.
 *
 * Use it for work that one call of `Coordinator.run` can do. `Sagas` is for steps that must also go
 * forwards after a crash.
 */
export class SagaResource<Session, Actions extends SagaActions<Session>>
  implements Resource<TccCalls<Tried<Actions>>>
{
  readonly kind = 'saga'
  readonly #tried: TccResource<Session, Tried<Actions>>

  constructor(fences: Fences<Session>, actions: Actions) {
    const tried = Object.entries(actions).map(([name, action]) => [
      name,
      {
        try: (...given: Parameters<typeof action.run>) => action.run(...given),
        confirm: () => Promise.resolve(),
        cancel: (...given: Parameters<typeof action.undo>) => action.undo(...given),
      },
    ])
    this.#tried = new TccResource(fences, Object.fromEntries(tried) as Tried<Actions>)
  }

  begin(options: BranchOptions): Promise<Branch<TccCalls<Tried<Actions>>>> {
    return this.#tried.begin(options)
  }

  prepared(prefix: string): Promise<readonly string[]> {
    return this.#tried.prepared(prefix)
  }

  finish(branch: BranchKey, decision: 'commit' | 'rollback'): Promise<BranchEnd> {
    return this.#tried.finish(branch, decision)
  }

  endOf(branch: BranchKey): Promise<BranchEnd> {
    return this.#tried.endOf(branch)
  }
}

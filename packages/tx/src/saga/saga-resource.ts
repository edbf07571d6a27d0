import type { AbortSignal } from '@lockstep/process'
import type { Branch, BranchEnd, BranchKey, BranchOptions, Resource } from '../core/resource.ts'
import type { TccCalls } from '../tcc/action.ts'
import type { Fences } from '../tcc/fence.ts'
import { TccResource } from '../tcc/tcc-resource.ts'

/**
 * An action that commits immediately, and its compensation. Each function runs in a local transaction. Input
 * and result are stored, and keep their types.
 */
export interface SagaAction<Session, Input, Result> {
  /** Makes the change. If it throws, nothing was changed, and all participants are rolled back. */
  run(session: Session, input: Input, signal?: AbortSignal): Promise<Result>
  /** Compensates the change. It is retried until it succeeds. */
  undo(session: Session, input: Input, result: Result): Promise<unknown>
}

/** Any action, whatever it takes and returns. */
type AnySagaAction<Session> = SagaAction<Session, never, unknown> & {
  undo(session: Session, input: never, result: never): Promise<unknown>
}

/** The actions of a participant. Databases store their names, so a name must never change. */
export type SagaActions<Session> = Readonly<Record<string, AnySagaAction<Session>>>

/** The same actions in the shape for `TccResource`. There is nothing left to confirm. */
type AsTccActions<Actions extends SagaActions<never>> = {
  readonly [Name in keyof Actions]: {
    readonly try: Actions[Name]['run']
    readonly confirm: () => Promise<unknown>
    readonly cancel: Actions[Name]['undo']
  }
}

/**
 * A business database that commits its branch immediately, and compensates it on a rollback.
 *
 * Use it for work that one call of `Coordinator.run` can do. `Sagas` is for steps that need forward recovery
 * after a crash.
 */
export class SagaResource<Session, Actions extends SagaActions<Session>>
  implements Resource<TccCalls<AsTccActions<Actions>>>
{
  readonly kind = 'saga'
  readonly #tcc: TccResource<Session, AsTccActions<Actions>>

  constructor(fences: Fences<Session>, actions: Actions) {
    const tried = Object.entries(actions).map(([name, action]) => [
      name,
      {
        try: (...given: Parameters<typeof action.run>) => action.run(...given),
        confirm: () => Promise.resolve(),
        cancel: (...given: Parameters<typeof action.undo>) => action.undo(...given),
      },
    ])
    this.#tcc = new TccResource(fences, Object.fromEntries(tried) as AsTccActions<Actions>)
  }

  begin(options: BranchOptions): Promise<Branch<TccCalls<AsTccActions<Actions>>>> {
    return this.#tcc.begin(options)
  }

  prepared(prefix: string): Promise<readonly string[]> {
    return this.#tcc.prepared(prefix)
  }

  finish(branch: BranchKey, decision: 'commit' | 'rollback'): Promise<BranchEnd> {
    return this.#tcc.finish(branch, decision)
  }

  endOf(branch: BranchKey): Promise<BranchEnd> {
    return this.#tcc.endOf(branch)
  }
}

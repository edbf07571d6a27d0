import type { Lock } from '@lockstep/lock'
import { transactionVariables } from '@lockstep/process/internal'
import type { Mode } from '@lockstep/tx'

/** A global transaction, as the work of a coordinator or of a service finds it. */
export interface CurrentGlobal {
  readonly id: string
  readonly mode: Mode
  on(resource: string): Promise<unknown>
}

/** A resource, and the token that its fence must let pass. */
export type FencingToken = Pick<Lock, 'resource' | 'token'>

/** A try, a confirm or a compensation of TCC or Saga mode, which runs in a local transaction. */
export interface RunningAction {
  /** The fences that it has passed. */
  readonly tokens: readonly FencingToken[]
  /** Only a try has its global transaction. */
  readonly global?: CurrentGlobal
}

const runningActions = new WeakMap<object, RunningAction>()

/** The global transaction of the calling code, or the local one of an `inSession`. */
export function ambient(): object | undefined {
  return transactionVariables()?.global.getStore()
}

/** Call this in the action's `inSession`. */
export function enterAction(action: RunningAction): void {
  runningActions.set(Object(ambient()), action)
}

export function currentAction(): RunningAction | undefined {
  return runningActions.get(Object(ambient()))
}

/** `undefined` for a local transaction, also for that of an action. */
export function asGlobal(transaction: unknown): CurrentGlobal | undefined {
  return 'mode' in Object(transaction) ? (transaction as CurrentGlobal) : undefined
}

/** The global transaction of the calling code, also within a try. */
export function currentGlobal(): CurrentGlobal | undefined {
  return asGlobal(ambient()) ?? currentAction()?.global
}

/** The id of the caller's global transaction, for its log lines, like Seata's `RootContext.getXID()`. */
export function currentTransactionId(): string | undefined {
  return currentGlobal()?.id
}

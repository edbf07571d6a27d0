import type { AbortSignal } from '@lockstep/process'

/**
 * A TCC action: it reserves a resource, and then uses or releases it. Each function runs in a local
 * transaction, and reads and writes business data by the session.
 *
 * Input and result are stored, and keep their types, such as `Date` and `bigint`. An instance of another class becomes
 * plain data. `try` gets its input in the same form.
 */
export interface TccAction<Session, Input, Result> {
  /**
   * Checks and reserves. If it throws, it has reserved nothing, and all participants are rolled back. Under a
   * coordinator, `signal` is that of the transaction.
   */
  try(session: Session, input: Input, signal?: AbortSignal): Promise<Result>
  /** Uses what was reserved. If it throws, it is called again until it succeeds. */
  confirm(session: Session, input: Input, result: Result): Promise<unknown>
  /** Releases what was reserved. If it throws, it is called again until it succeeds. */
  cancel(session: Session, input: Input, result: Result): Promise<unknown>
}

/** Any action, whatever it takes and returns. */
export interface AnyAction<Session> {
  try(session: Session, input: never, signal?: AbortSignal): Promise<unknown>
  confirm(session: Session, input: never, result: never): Promise<unknown>
  cancel(session: Session, input: never, result: never): Promise<unknown>
}

/** The actions of a participant. Databases store their names, so a name must never change. */
export type TccActions<Session> = Readonly<Record<string, AnyAction<Session>>>

/** The actions as the work of a transaction sees them. Each call is a try. */
export type TccCalls<Actions extends TccActions<never>> = {
  readonly [Name in keyof Actions]: (
    input: Parameters<Actions[Name]['try']>[1],
  ) => ReturnType<Actions[Name]['try']>
}

import { type Clock, type Milliseconds, type Signal, unlessAborted } from '@lockstep/process'
import { Deadline } from '@lockstep/process/async'
import type { ReadFrom } from '../messages.ts'

/** Cancellation and timeout for one call. */
export interface CallOptions {
  /** Cancels the call immediately, with the code `aborted`. A command that was sent may still be applied. */
  readonly signal?: Signal | undefined
  /** The overall timeout, including retries and queueing. */
  readonly timeoutMs?: Milliseconds | undefined
}

/** Options of one read, including which node serves it. */
export interface ReadOptions extends CallOptions {
  /**
   * With `any`, a random node serves a linearizable read. With `stale`, it responds immediately from its
   * local state, which may be older than this client's earlier results.
   */
  readonly from?: ReadFrom | undefined
}

/** Options of a membership change. */
export interface ChangeOptions extends CallOptions {
  /** How long to retry a change that the leader rejects for a transient reason; 0 by default. */
  readonly patienceMs?: Milliseconds | undefined
}

/**
 * Awaits a promise that depends on other calls. Returns `undefined` if the call is aborted first, or if it
 * has a timeout of its own and its deadline comes first.
 */
export async function withinLimits<Value>(
  waited: Promise<Value>,
  { signal, timeoutMs }: CallOptions,
  deadline: Milliseconds,
  clock: Clock,
): Promise<{ readonly value: Value } | undefined> {
  const leftMs = timeoutMs === undefined ? Number.POSITIVE_INFINITY : deadline - clock.elapsed()
  if (!(leftMs > 0)) return undefined
  const limits = new Deadline({ timeoutMs: leftMs, late: () => 'late', clock, signal })
  const ended = await unlessAborted(
    waited.then((value) => ({ value })),
    limits,
  )
  limits.clear()
  return ended
}

/** For a call of several requests: returns a function that yields the options with the remaining timeout. */
export function countdown<Options extends CallOptions>(
  options: Options,
  clock: Clock,
): () => Options {
  if (options.timeoutMs === undefined) return () => options
  const deadline = clock.elapsed() + options.timeoutMs
  return () => ({ ...options, timeoutMs: deadline - clock.elapsed() })
}

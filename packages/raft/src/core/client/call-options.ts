import { type Clock, type Milliseconds, type Signal, unlessAborted } from '@lockstep/process'
import { Deadline } from '@lockstep/process/async'
import type { ReadFrom } from '../messages.ts'

/** The limits of one call. */
export interface CallOptions {
  /** Ends the call at once, with the code `aborted`. A command that was sent may still be applied. */
  readonly signal?: Signal | undefined
  /** How long the call may take, with all attempts and the wait for its turn. */
  readonly timeoutMs?: Milliseconds | undefined
}

/** The limits of one read, and the node that answers it. */
export interface ReadOptions extends CallOptions {
  /**
   * With `any` a random node answers, and the answer is linearizable. With `stale` that node answers
   * at once from its own state, which may be older than an earlier answer to this client.
   */
  readonly from?: ReadFrom | undefined
}

/** The limits of a change of the members. */
export interface ChangeOptions extends CallOptions {
  /** How long the client repeats a change that the leader refuses for a passing reason; 0 if not given. */
  readonly patienceMs?: Milliseconds | undefined
}

/**
 * Waits for something that other calls decide. Returns `undefined` if the call is aborted first, or
 * if it has a timeout of its own and its deadline comes first.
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

/** For a call of several requests: a function that gives the options with the time that is left. */
export function countdown<Options extends CallOptions>(
  options: Options,
  clock: Clock,
): () => Options {
  if (options.timeoutMs === undefined) return () => options
  const deadline = clock.elapsed() + options.timeoutMs
  return () => ({ ...options, timeoutMs: deadline - clock.elapsed() })
}

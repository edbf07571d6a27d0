import type { Milliseconds } from '@lockstep/process'
import type { Call } from '../workloads/calls.ts'
import type { TestState } from './test-state.ts'

/** Quantiles of latencies. */
export interface Latencies {
  readonly medianMs: Milliseconds
  readonly p95Ms: Milliseconds
  readonly p99Ms: Milliseconds
  readonly maxMs: Milliseconds
}

/** The statistics of a run. */
export interface Figures {
  /** The requests of the clients, and how they ended: `fail` had no effect, and `info` is unknown. */
  readonly operations: Readonly<Record<'all' | 'ok' | 'fail' | 'info', number>>
  /** The messages between servers, services included. */
  readonly serverMessages: number
  /** `serverMessages` divided by all operations, reads included: Maelstrom's `msgs-per-op` of the servers. */
  readonly messagesPerOperation: number
  /** From a request to its reply, for those that succeeded. */
  readonly latencies: Latencies | undefined
  /** For `broadcast` and `g-set`: from a value's acknowledgement to the start of the last read that lacks it. */
  readonly stableLatencies: Latencies | undefined
}

/** A lost value never becomes stable, so only a run that `holds` has stable latencies. */
export function figuresOf(state: TestState, calls: readonly Call[], holds: boolean): Figures {
  const { serverMessages, workload } = state
  const ended = (outcome: Call['outcome']): readonly Call[] =>
    calls.filter((call) => call.outcome === outcome)
  const ok = ended('ok')
  return {
    operations: {
      all: calls.length,
      ok: ok.length,
      fail: ended('fail').length,
      info: ended('info').length,
    },
    serverMessages,
    messagesPerOperation: serverMessages / Math.max(1, calls.length),
    latencies: quantilesOf(ok.map(({ invokedAt, endedAt }) => (endedAt - invokedAt) / 1_000)),
    stableLatencies: holds ? quantilesOf(workload.stableLatenciesMs?.(calls) ?? []) : undefined,
  }
}

function quantilesOf(latenciesMs: readonly Milliseconds[]): Latencies | undefined {
  if (latenciesMs.length === 0) return undefined
  const sorted = Float64Array.from(latenciesMs).sort()
  const at = (share: number): Milliseconds =>
    sorted[Math.min(sorted.length - 1, Math.floor(share * sorted.length))]!
  return { medianMs: at(0.5), p95Ms: at(0.95), p99Ms: at(0.99), maxMs: at(1) }
}

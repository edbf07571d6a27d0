import type { Milliseconds } from '@lockstep/process'
import type { Run } from '../execution.ts'
import type { Lab } from '../lab/lab.ts'
import { belongsTo, finalReaderId } from '../lab/participant.ts'

/** One operation as its client saw it. Times are in microseconds. */
export interface Sample {
  readonly name: string
  readonly start: number
  /** When it was answered, or when the client gave up. */
  readonly end: number
  readonly outcome: 'answered' | 'failed' | 'unanswered'
  readonly isOfLoad: boolean
}

/** The outcomes of some operations. `count = answered + failed + unanswered`. */
export interface OperationFigures {
  readonly count: number
  readonly answered: number
  /** Those that certainly had no effect: refused, rolled back, or given up before any server took them. */
  readonly failed: number
  /** Those whose outcome is unknown, and those that a load never got to send. */
  readonly unanswered: number
  /** The latencies of the answered ones, by nearest rank; `null` if there are none. */
  readonly p50Ms: Milliseconds | null
  readonly p99Ms: Milliseconds | null
  readonly maxMs: Milliseconds | null
}

/** All operations but the final reads, in the order of their starts. */
export function samplesOf<Config, Op, Value>(
  { form }: Lab<Config, Op, Value>,
  { history, load, end: runEnd }: Pick<Run<Config, Op, Value>, 'history' | 'load' | 'end'>,
  unsentTimeoutMs: Milliseconds = 0,
): readonly Sample[] {
  const nameOf = (op: Op): string => form?.nameOf?.(op) ?? typeOf(op)
  const samples = new Map<number, Sample>()
  for (const event of history) {
    const { id, at } = event
    const begun = samples.get(id)
    if (event.type === 'invoke' && !belongsTo(event.client, finalReaderId)) {
      const arrival = load?.arrivals.get(id)
      const isOfLoad = arrival !== undefined
      const start = arrival ?? at
      samples.set(id, {
        name: nameOf(event.op),
        start,
        end: runEnd,
        outcome: 'unanswered',
        isOfLoad,
      })
    } else if (begun !== undefined) {
      const isAnswered = event.type === 'ok' && form?.isRejection?.(event.value) !== true
      const outcome = isAnswered ? 'answered' : event.type === 'info' ? 'unanswered' : 'failed'
      samples.set(id, { ...begun, end: at, outcome })
    }
  }
  const unsent = (load?.unsent ?? []).map(([start, op]): Sample => {
    const end = Math.min(runEnd, start + unsentTimeoutMs * 1000)
    return { name: nameOf(op), start, end, outcome: 'unanswered', isOfLoad: true }
  })
  return [...samples.values(), ...unsent].sort((a, b) => a.start - b.start)
}

export function operationFigures(samples: readonly Sample[]): OperationFigures {
  const latencies = samples
    .flatMap(({ outcome, start, end }) => (outcome === 'answered' ? [(end - start) / 1000] : []))
    .sort((a, b) => a - b)
  const failed = samples.filter(({ outcome }) => outcome === 'failed').length
  return {
    count: samples.length,
    answered: latencies.length,
    failed,
    unanswered: samples.length - latencies.length - failed,
    p50Ms: percentile(latencies, 50),
    p99Ms: percentile(latencies, 99),
    maxMs: percentile(latencies, 100),
  }
}

/** The smallest of some sorted values that `percent` of them do not exceed; `null` if there are none. */
export function percentile(sorted: readonly number[], percent: number): number | null {
  return sorted[Math.ceil((sorted.length * percent) / 100) - 1] ?? null
}

function typeOf(op: unknown): string {
  const type: unknown = typeof op === 'object' && op !== null && Reflect.get(op, 'type')
  return typeof type === 'string' ? type : 'request'
}

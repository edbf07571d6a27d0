import {
  type InterruptibleClock,
  type Milliseconds,
  setAlarm,
  systemClock,
} from '@lockstep/process'
import { Outage, reportTo, tracedIn } from '@lockstep/process/internal'
import type { Tracer } from '@lockstep/process/observe'
import { IdError } from './id-error.ts'
import type { IdObserver } from './observer.ts'

/** Runs one request to a store, in a span, and reports a series of failures as one outage. */
export type Monitor = <Value>(request: () => Promise<Value>) => Promise<Value>

interface MonitorOptions {
  readonly observer?: IdObserver | undefined
  readonly tracer?: Tracer | undefined
  readonly clock?: InterruptibleClock | Pick<InterruptibleClock, 'elapsed'> | undefined
}

/** A Redis client queues requests while it is disconnected, so an outage may fail none of them. */
const silenceMs: Milliseconds = 5_000

const traced = tracedIn('idgen')

/** `activity` names the span and the events, and `resource` the sequence. */
export function monitorOf(
  { observer, tracer, clock = systemClock }: MonitorOptions,
  activity: string,
  resource?: string,
): Monitor {
  const attributes = resource === undefined ? {} : { resource }
  const report = reportTo(observer, 'idgen', attributes)
  const inSpan: Monitor = (request) => traced(tracer, activity, attributes, request)
  if (report === undefined) return inSpan
  const outage = new Outage(report, activity, clock)
  // The clock of a sequence only measures.
  const timers = 'sleep' in clock ? clock : systemClock
  const silent = (): void =>
    outage.failed(new IdError('unavailable', `the store has not answered for ${silenceMs} ms`))
  return async (request) => {
    const clearAlarm = setAlarm(timers, silenceMs, silent, { background: true })
    try {
      const value = await inSpan(request)
      outage.succeeded()
      return value
    } catch (error) {
      outage.failed(error)
      throw error
    } finally {
      clearAlarm()
    }
  }
}

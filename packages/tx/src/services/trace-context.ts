import { option, type OptionRule } from '@lockstep/process/async'
import { allHeadersOf, type IncomingRequest } from './headers.ts'

/** The subset of `@opentelemetry/api` that this package uses. Pass the module, or `{ context, propagation }`. */
export interface TraceContext {
  readonly context: {
    active(): unknown
    with<Value>(context: never, work: () => Value): Value
  }
  readonly propagation: {
    inject(context: never, headers: Record<string, string>): void
    extract(context: never, headers: object): unknown
  }
}

export const traceContextRule: OptionRule = (value) => {
  if (value === undefined) return undefined
  const { context = null, propagation = null } = Object(value) as Partial<TraceContext>
  const problem = option.having('active')(context) ?? option.having('inject')(propagation)
  return problem && 'the context and the propagation of @opentelemetry/api'
}

/** The headers that continue a trace, such as `traceparent`. */
export type TraceHeaders = Readonly<Record<string, string>>

/** The headers of the active trace. */
export function traceHeaders(trace: TraceContext | undefined): TraceHeaders {
  const headers: Record<string, string> = {}
  trace?.propagation.inject(trace.context.active() as never, headers)
  return headers
}

/** Runs work in the trace that a request belongs to. */
export function inTraceOf<Value>(
  trace: TraceContext | undefined,
  request: IncomingRequest,
  work: () => Value,
): Value {
  if (trace === undefined) return work()
  const { context, propagation } = trace
  const parentContext = propagation.extract(context.active() as never, allHeadersOf(request))
  return context.with(parentContext as never, work)
}

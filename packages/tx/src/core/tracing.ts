import { messageOf } from '@lockstep/process/async'
import { TxError } from './tx-error.ts'

/** The methods of a `Span` of OpenTelemetry that this package uses. */
export interface Span {
  setAttribute(key: string, value: string): unknown
  setStatus(status: { code: 2; message: string }): unknown
  end(): void
}

/** The function of a `Tracer` of OpenTelemetry that this package uses. */
export interface Tracer {
  startActiveSpan<Value>(name: string, work: (span: Span) => Value): Value
}

/** `SpanStatusCode.ERROR` of OpenTelemetry. */
const errorStatus = 2

/** Runs the work in a span. The name and the attributes get the prefix `lockstep.tx.`. */
export function traced<Value>(
  tracer: Tracer | undefined,
  name: string,
  attributes: Readonly<Record<string, string>>,
  work: () => Promise<Value>,
): Promise<Value> {
  if (tracer === undefined) return work()
  return tracer.startActiveSpan(`lockstep.tx.${name}`, async (span) => {
    for (const [key, value] of Object.entries(attributes))
      span.setAttribute(`lockstep.tx.${key}`, value)
    try {
      return await work()
    } catch (error) {
      span.setAttribute('error.type', error instanceof TxError ? error.code : '_OTHER')
      span.setStatus({ code: errorStatus, message: messageOf(error) })
      throw error
    } finally {
      span.end()
    }
  })
}

import { messageOf } from '../async/errors.ts'
import { option, type OptionRule } from '../async/option-rules.ts'
import { lenient } from '../async/options.ts'

/** The methods of a `Span` of OpenTelemetry that the libraries use. */
export interface Span {
  setAttribute(key: string, value: string): unknown
  setStatus(status: { code: 2; message: string }): unknown
  end(): void
}

/** The function of a `Tracer` of OpenTelemetry that the libraries use. */
export interface Tracer {
  startActiveSpan<Value>(name: string, work: (span: Span) => Value): Value
}

type Attributes = Readonly<Record<string, string>>

/** Runs work in a span that ends with it. Without a tracer, it only runs the work. */
type Traced = <Value>(
  tracer: Tracer | undefined,
  name: string,
  attributes: Attributes,
  work: () => Promise<Value>,
) => Promise<Value>

export const tracerRule: OptionRule = lenient(option.having('startActiveSpan'))

/** Whether the option `tracer` was given, and is valid. */
export function isTracer(tracer: Tracer | undefined): tracer is Tracer {
  return typeof tracer?.startActiveSpan === 'function'
}

/** `SpanStatusCode.ERROR` of OpenTelemetry. */
const errorStatus = 2
const typeLengthMax = 64

/** Runs work in a span that the work must end. The name and the attributes get the prefix `lockstep.LIBRARY.`. */
export function inSpan<Value>(
  tracer: Tracer,
  library: string,
  name: string,
  attributes: Attributes,
  work: (span: Span) => Value,
): Value {
  return tracer.startActiveSpan(`lockstep.${library}.${name}`, (span) => {
    for (const [key, value] of Object.entries(attributes))
      span.setAttribute(`lockstep.${library}.${key}`, value)
    return work(span)
  })
}

export function failSpan(span: Span, error: unknown): void {
  const { code } = Object(error) as { readonly code?: unknown }
  const type = typeof code === 'string' || typeof code === 'number' ? String(code) : ''
  span.setAttribute('error.type', type.slice(0, typeLengthMax) || '_OTHER')
  span.setStatus({ code: errorStatus, message: messageOf(error) })
}

/** The function with which a library traces its operations. */
export function tracedIn(library: string): Traced {
  return (tracer, name, attributes, work) => {
    if (!isTracer(tracer)) return work()
    return inSpan(tracer, library, name, attributes, async (span) => {
      try {
        return await work()
      } catch (error) {
        failSpan(span, error)
        throw error
      } finally {
        span.end()
      }
    })
  }
}

/** One observer for all libraries, and ready-made ones for logs and metrics. */
export { allObservers } from './all-observers.ts'
export { type Logger, logObserver } from './log-observer.ts'
export { type MetricsObserver, metricsObserver } from './metrics-observer.ts'
export type { DeclaredEvent, EventFields, EventLevel, ObservedEvent, Observer } from './observer.ts'
export type { Span, Tracer } from './tracing.ts'

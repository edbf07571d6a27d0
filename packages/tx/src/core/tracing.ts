import { tracedIn } from '@lockstep/process/internal'

export type { Span, Tracer } from '@lockstep/process/observe'

/** Runs the work in a span. The name and the attributes get the prefix `lockstep.tx.`. */
export const traced: ReturnType<typeof tracedIn> = tracedIn('tx')

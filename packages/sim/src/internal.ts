/** Exports for Lockstep's own labs. They may change in any release. */
export { VerdictFactory } from './kit/verdict-factory.ts'

/** Exports for Lockstep's own labs. They may change in any release. */
export { type CompletedOperation, operationsIn } from './kit/checkers/operations.ts'
export { VerdictFactory } from './kit/verdict-factory.ts'

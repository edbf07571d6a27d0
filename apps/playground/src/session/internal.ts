/** Exports for Lockstep's own tests. They may change in any release. */
export { decodeFrame, encodeFrame } from './frame.ts'
export type { FromSession, OperationCard, Rows, ToSession } from './protocol.ts'

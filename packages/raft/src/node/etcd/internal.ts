/** Exports for Lockstep's own tests. They may change in any release. */
export { grpcMethod, type Method } from './service/methods.ts'
export { FrameSplitter, framed } from './wire/framing.ts'

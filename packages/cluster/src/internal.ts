/** Exports for Lockstep's own packages. They may change in any release. */
export { exitCodeOfRefusal } from './refusal.ts'

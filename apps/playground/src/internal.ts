/** Exports for Lockstep's own benchmarks. They may change in any release. */
export { Simulation } from './session/simulation.ts'

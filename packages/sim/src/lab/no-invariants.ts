import type { Invariants } from './lab.ts'

/** The invariants of a lab that has none. A verdict does not say of these that they held. */
export const noInvariants: Invariants = { stepped: () => undefined }

import type { Invariants } from './lab.ts'

/** The empty set of invariants. Verdicts do not report it as having held. */
export const noInvariants: Invariants = { stepped: () => undefined }

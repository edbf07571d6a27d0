import type { ExpectedFailure } from './verdict.ts'

/** The tests of the last release that must fail today. README.md says which reasons are acceptable. */
export const expectedFailures: readonly ExpectedFailure[] = []

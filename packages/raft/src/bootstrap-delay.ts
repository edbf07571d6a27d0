import type { Milliseconds } from '@lockstep/process'

interface BootstrapOptions {
  readonly bootstrap: boolean
  readonly bootstrapDelayMs: Milliseconds
}

/**
 * Extends the bootstrap delay by an election timeout, because an existing cluster without a leader sends
 * nothing until one of its nodes requests votes.
 */
export function withElection(
  { bootstrap, bootstrapDelayMs }: BootstrapOptions,
  electionTimeoutMaxMs: Milliseconds,
): BootstrapOptions {
  return {
    bootstrap,
    bootstrapDelayMs: bootstrapDelayMs === 0 ? 0 : bootstrapDelayMs + electionTimeoutMaxMs,
  }
}

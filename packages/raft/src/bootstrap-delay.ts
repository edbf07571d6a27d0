import type { Milliseconds } from '@lockstep/process'

interface BootstrapOptions {
  readonly bootstrap: boolean
  readonly bootstrapDelayMs: Milliseconds
}

/**
 * Adds an election timeout to the time in which an existing cluster connects. A cluster without a leader
 * sends nothing until one of its nodes asks for votes.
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

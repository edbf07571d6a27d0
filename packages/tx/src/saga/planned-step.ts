import type { AbortSignal, Milliseconds } from '@lockstep/process'

/** A step's durable waits. Each duration counts from the step's first call, across restarts. */
export interface Waits {
  sleep(ms: Milliseconds): Promise<void>
  /** Resolves with the value of the signal that has the step's name. */
  signal(timeoutMs: Milliseconds): Promise<unknown>
}

/** The untyped argument of a step, with the results of all completed steps. */
export interface StepCall {
  readonly key: string
  readonly input: unknown
  readonly results: Readonly<Record<string, unknown>>
  readonly signal: AbortSignal
  /** Only a step that `waitsFor` something gets this. */
  readonly waits?: Waits
}

/** A step in a saga's flattened plan. A sub-saga's steps have its name as a prefix: `ship/pack`. */
export interface PlannedStep {
  readonly name: string
  /** The steps that must be done before. They come earlier in the list of all steps. */
  readonly after: readonly string[]
  readonly attempts: number
  readonly waitsFor?: 'time' | 'signal'
  readonly run: (call: StepCall) => Promise<unknown>
  readonly undo?: (call: StepCall, result: unknown) => Promise<unknown>
}

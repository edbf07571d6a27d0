import { LockstepError } from '@lockstep/process/async'

/**
 * A search that cannot be done. The code is `bad-search` for a lab, bounds or settings that do not fit, and
 * `replay-mismatch` if the simulator does not confirm a counterexample.
 */
export class ExploreError extends LockstepError {
  constructor(code: 'bad-search' | 'replay-mismatch', message: string) {
    super(code, message, { kind: 'invalid' })
    this.name = 'ExploreError'
  }
}

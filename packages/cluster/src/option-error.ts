import { LockstepError } from '@lockstep/process/async'

/** An invalid node or cluster option. The message explains the fix. */
export class OptionError extends LockstepError<'bad-option'> {
  /** The name of the option in the functions of this package. */
  readonly option: string

  constructor(option: string, message: string) {
    super('bad-option', message, { kind: 'invalid' })
    this.option = option
  }
}

import { LockstepError } from '@lockstep/process/async'

/** An option that a node or a cluster cannot start with. The message says how to fix it. */
export class OptionError extends LockstepError<'bad-option'> {
  /** The name of the option in the functions of this package. */
  readonly option: string

  constructor(option: string, message: string) {
    super('bad-option', message, { kind: 'invalid' })
    this.option = option
  }
}

import { messageOf } from '@lockstep/process/async'
import { HostError } from '../host-error.ts'
import { hasCode } from '../system-error.ts'

/** Turns an error of a disk operation into a `HostError` with code `disk-full` or `disk-failed`. */
export function diskError(error: unknown): HostError {
  if (error instanceof HostError) return error
  const text = messageOf(error)
  if (hasCode(error, 'ENOSPC'))
    return new HostError('disk-full', `the disk is full: ${text}`, { cause: error })
  return new HostError('disk-failed', `the disk failed: ${text}`, { cause: error })
}

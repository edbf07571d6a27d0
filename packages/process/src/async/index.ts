/** Building blocks of all asynchronous library code: errors, options, deadlines, backoff, semaphores and observers. */
export { type BackoffOptions, backoffMs } from './backoff.ts'
export { isRetryableConflict } from './conflict.ts'
export { Deadline, type DeadlineOptions, endsWithin, withDeadline } from './deadline.ts'
export {
  type ErrorDetails,
  type ErrorKind,
  InvalidOptionError,
  LockstepError,
  messageOf,
} from './errors.ts'
export { guarded, guardedObserver } from './observer.ts'
export { type OptionRule, option } from './option-rules.ts'
export { checkOptions, mistakeIn, type OptionRules } from './options.ts'
export { type Release, Semaphore } from './semaphore.ts'

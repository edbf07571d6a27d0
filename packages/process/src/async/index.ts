/** What all asynchronous library code shares: errors, options, deadlines, backoff, semaphores and observers. */
export { backoffMs, type BackoffOptions } from './backoff.ts'
export { Deadline, type DeadlineOptions, endsWithin, withDeadline } from './deadline.ts'
export {
  type ErrorDetails,
  type ErrorKind,
  InvalidOptionError,
  LockstepError,
  messageOf,
} from './errors.ts'
export { guarded, guardedObserver } from './observer.ts'
export { option, type OptionRule } from './option-rules.ts'
export { checkOptions, type OptionRules } from './options.ts'
export { type Release, Semaphore } from './semaphore.ts'

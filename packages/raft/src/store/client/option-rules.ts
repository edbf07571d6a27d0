import { type OptionRule, type OptionRules, option } from '@lockstep/process/async'
import type { ReadOptions } from '../../core/client/call-options.ts'
import type { WatchOptions } from './watch-poller.ts'

/** A rule for each option, and more for those that the call does not support. */
type Rules<Options> = OptionRules<Options> & Readonly<Record<string, OptionRule>>

/** Rejects an option that this call does not support. Ignoring it would silently give a wrong result. */
function unsupported(remedy: string): OptionRule {
  return (value) => (value === undefined || value === false ? undefined : `left out (${remedy})`)
}

const prefix = unsupported('give the range prefixOf(key) to range, deleteRange or watch')
const ttl = unsupported('grant a lease, and give it to put')

/** Validation rules for the options of a call that does not pass them on to the store. */
export const callRules: Rules<ReadOptions> = {
  signal: option.any,
  timeoutMs: option.number({ min: Number.NEGATIVE_INFINITY }),
  from: option.any,
  lease: unsupported('put takes it, also as a step of txn'),
  revision: unsupported('range reads a past revision'),
  prevKv: unsupported('put and deleteRange take it'),
  prefix,
  ttl,
  ttlMs: ttl,
}

const start = unsupported('the first revision is called fromRevision')

/** Validation rules for the options of a watch. */
export const watchRules: Rules<WatchOptions> = {
  signal: option.any,
  fromRevision: option.any,
  progress: option.flag,
  noPut: option.any,
  noDelete: option.any,
  prevKv: option.any,
  revision: start,
  startRevision: start,
  start_revision: start,
  prefix,
}

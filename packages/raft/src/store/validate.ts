import type { Message, Reply } from '@lockstep/process'
import {
  type Check,
  count,
  isCount,
  isRecord,
  listOf,
  oneOfTypes,
  optional,
  passes,
  positive,
  text,
  where,
  wrongIn,
} from '@lockstep/process/validation'
import type { Watch, WatchReply, WatchResult } from './messages.ts'
import { keyRange, watchEvent, watchFilter } from './well-formed.ts'

const watchedRange = where(keyRange, ({ key }) => key !== '', '.key must not be empty')

/** The maximum number of additional ranges per request. */
const moreMax = 1000

const watch: Check = oneOfTypes({
  Watch: {
    id: count,
    range: watchedRange,
    more: optional(listOf(watchedRange, moreMax)),
    filter: watchFilter,
    fromRevision: positive,
    // `founding` is the cluster ID.
    founding: optional(positive),
    skip: optional(count),
    waitMs: count,
  },
})

/** Whether an incoming message is a well-formed watch request. */
export function isWatch(message: Message): message is Watch {
  const value: unknown = message
  return isRecord(value) && value['type'] === 'Watch' && passes(watch, value)
}

/** The validation error of a watch request, if any. */
export function validateWatch(request: Omit<Watch, 'id'>): string | undefined {
  const problem = watch({ ...request, id: 0 })
  return problem === undefined ? undefined : wrongIn('the watch', problem)
}

/** The error response to a malformed watch request; `undefined` for other messages. */
export function watchRefusal(message: unknown): WatchReply | undefined {
  if (!isRecord(message) || message['type'] !== 'Watch' || !isCount(message['id'])) return undefined
  const problem = wrongIn('the watch', watch(message) ?? '')
  return { type: 'ClientReply', re: message['id'], result: { type: 'malformed', text: problem } }
}

const result = oneOfTypes({
  watched: { events: listOf(watchEvent), next: positive, skip: optional(positive) },
  'watch-compacted': { compacted: count },
  'other-cluster': {},
  'no-leader': {},
  overloaded: {},
  malformed: { text },
})

/** Extracts a reply's watch result; `undefined` if it is malformed. */
export function watchResultIn(reply: Reply): WatchResult | undefined {
  const { result: given } = reply as Reply & { readonly result?: unknown }
  return passes(result, given) ? (given as WatchResult) : undefined
}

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

/** The most further ranges of a question. */
const moreMax = 1000

const watch: Check = oneOfTypes({
  Watch: {
    id: count,
    range: watchedRange,
    more: optional(listOf(watchedRange, moreMax)),
    filter: watchFilter,
    fromRevision: positive,
    founding: optional(positive),
    skip: optional(count),
    waitMs: count,
  },
})

/** Whether a message from outside is a watcher's question: complete, and possible in itself. */
export function isWatch(message: Message): message is Watch {
  const asked: unknown = message
  return isRecord(asked) && asked['type'] === 'Watch' && passes(watch, asked)
}

/** What is wrong with a watcher's question; `undefined` if nothing is. */
export function wrongWithWatch(question: Omit<Watch, 'id'>): string | undefined {
  const wrong = watch({ ...question, id: 0 })
  return wrong === undefined ? undefined : wrongIn('the watch', wrong)
}

/** The answer to a watcher's question that is not well-formed; `undefined` for other messages. */
export function watchRefusal(message: unknown): WatchReply | undefined {
  if (!isRecord(message) || message['type'] !== 'Watch' || !isCount(message['id'])) return undefined
  const wrong = wrongIn('the watch', watch(message) ?? '')
  return { type: 'ClientReply', re: message['id'], result: { type: 'malformed', text: wrong } }
}

const result = oneOfTypes({
  watched: { events: listOf(watchEvent), next: positive, skip: optional(positive) },
  'watch-compacted': { compacted: count },
  'other-cluster': {},
  'no-leader': {},
  overloaded: {},
  malformed: { text },
})

/** The answer to a watcher in a reply; `undefined` if there is none. */
export function watchedIn(reply: Reply): WatchResult | undefined {
  const { result: given } = reply as Reply & { readonly result?: unknown }
  return passes(result, given) ? (given as WatchResult) : undefined
}

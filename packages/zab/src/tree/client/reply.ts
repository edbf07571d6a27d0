import type { Reply } from '@lockstep/process'
import {
  count,
  isRecord,
  listOf,
  oneOf,
  oneOfTypes,
  passes,
  record,
  such,
  text,
} from '@lockstep/process/validation'
import { type ChecksOf, orNull, zxid } from '../../core/validate.ts'
import type { News, TreeReply, TreeResult } from '../messages.ts'

const result = oneOfTypes({
  ok: { answer: such(isRecord, ' must be an object') },
  refused: { code: text },
  unknown: {},
} satisfies ChecksOf<TreeResult>)

const news = oneOfTypes({
  event: {
    event: record({
      type: text,
      path: such((path) => typeof path === 'string' && path.startsWith('/'), ' must be a path'),
      zxid,
    }),
  },
  answer: { turn: count, result, zxid },
} satisfies ChecksOf<News>)

const treeReply = record({
  type: oneOf('TreeReply'),
  re: count,
  result: orNull(result),
  first: count,
  news: listOf(news),
  zxid,
})

/** The reply of a server; `undefined` if there is none that a client understands. */
export function asTreeReply(reply: Reply | undefined): TreeReply | undefined {
  return passes(treeReply, reply) ? (reply as TreeReply) : undefined
}

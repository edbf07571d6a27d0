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
import type { StreamItem, TreeReply, TreeResult } from '../messages.ts'

const result = oneOfTypes({
  ok: { answer: such(isRecord, ' must be an object') },
  refused: { code: text },
  unknown: {},
} satisfies ChecksOf<TreeResult>)

const streamItem = oneOfTypes({
  event: {
    event: record({
      type: text,
      path: such((path) => typeof path === 'string' && path.startsWith('/'), ' must be a path'),
      zxid,
    }),
  },
  answer: { turn: count, result, zxid },
} satisfies ChecksOf<StreamItem>)

const treeReply = record({
  type: oneOf('TreeReply'),
  re: count,
  result: orNull(result),
  first: count,
  news: listOf(streamItem),
  zxid,
})

/** Validates a server's reply; `undefined` if it is missing or malformed. */
export function asTreeReply(reply: Reply | undefined): TreeReply | undefined {
  return passes(treeReply, reply) ? (reply as TreeReply) : undefined
}

import { keywordOf, type RedisCommand } from './command-reader.ts'

/** A command that takes the next message from a list, a sorted set, or a stream's consumer group. */
export interface QueueRead {
  readonly database: number
  readonly keys: readonly Buffer[]
  /** Only a stream has one. */
  readonly group: Buffer | undefined
  /** How long Redis would wait for a message: 0 for a poll, and at most infinity. */
  readonly waitMs: number
  /** It reads a range or lists keys, and leaves the messages where they are. */
  readonly isPeek?: true
  /** What Redis replies if there is none. It is asked when the reply is due, since a `HELLO` may be ahead. */
  readonly emptyReply: () => string
}

/** What a connection has chosen by `SELECT` and `HELLO`. */
export interface RedisSession {
  readonly database: number
  readonly isResp3: () => boolean
}

const peek = /^(z(rev)?range(byscore)?|lrange|smembers|keys)$/

type Source = Pick<QueueRead, 'keys' | 'waitMs'> & { readonly group?: Buffer | undefined }

/** Undefined for any other command, and for one whose arguments Redis is going to refuse. */
export function queueReadOf(command: RedisCommand, session: RedisSession): QueueRead | undefined {
  const { name = '', args } = command
  const { database } = session
  if (peek.test(name))
    return {
      database,
      keys: args.slice(0, 1),
      group: undefined,
      waitMs: 0,
      isPeek: true,
      emptyReply: () => '*0\r\n',
    }
  const source = sourceOf(command)
  if (source === undefined || source.keys.length === 0 || !(source.waitMs >= 0)) return undefined
  const isSingle = /^(lmove|rpoplpush)$/.test(name) || (/^[lr]pop$/.test(name) && args.length === 1)
  return {
    group: undefined,
    ...source,
    database,
    emptyReply: () => (session.isResp3() ? '_\r\n' : isSingle ? '$-1\r\n' : '*-1\r\n'),
  }
}

function sourceOf({ name, args }: RedisCommand): Source | undefined {
  const counted = (at: number): readonly Buffer[] =>
    args.slice(at + 1, at + 1 + Number(keywordOf(args[at])))
  switch (name ?? '') {
    case 'lpop':
    case 'rpop':
    case 'lmove':
    case 'rpoplpush':
      return { keys: args.slice(0, 1), waitMs: 0 }
    case 'lmpop':
      return { keys: counted(0), waitMs: 0 }
    case 'blpop':
    case 'brpop':
    case 'bzpopmin':
    case 'bzpopmax':
      return { keys: args.slice(0, -1), waitMs: timeoutOf(args.at(-1), 1_000) }
    case 'blmove':
    case 'brpoplpush':
      return { keys: args.slice(0, 1), waitMs: timeoutOf(args.at(-1), 1_000) }
    case 'blmpop':
    case 'bzmpop':
      return { keys: counted(1), waitMs: timeoutOf(args[0], 1_000) }
    case 'xreadgroup':
      return groupSourceOf(args)
    default:
      return undefined
  }
}

/** Only the id `>` asks for new entries. Any other reads those that the consumer has got before. */
function groupSourceOf([first, group, , ...rest]: readonly Buffer[]): Source | undefined {
  const words = rest.map(keywordOf)
  const start = words.indexOf('streams') + 1
  const middle = start + (words.length - start) / 2
  if (keywordOf(first) !== 'group' || start === 0 || !Number.isInteger(middle)) return undefined
  if (words.slice(middle).some((id) => id !== '>')) return undefined
  const block = words.slice(0, start).indexOf('block')
  const waitMs = block < 0 ? 0 : timeoutOf(rest[block + 1], 1)
  return { keys: rest.slice(start, middle), group, waitMs }
}

function timeoutOf(argument: Buffer | undefined, unitMs: number): number {
  const ms = unitMs * Number(keywordOf(argument) || Number.NaN)
  return ms === 0 ? Number.POSITIVE_INFINITY : ms
}

import type { Message } from '@lockstep/process'

/** What this lab reads of the requests that the clients of ZAB and Raft send. */
interface Request extends Message {
  readonly asks?: readonly {
    readonly type: string
    readonly watch?: unknown
    readonly writes?: readonly { readonly type: string; readonly mode?: unknown }[]
  }[]
  readonly op?: { readonly type: string }
  readonly news?: readonly { readonly type: string }[]
}

const [session, alive, entry, removal, look, watch] = [
  'a request for a session',
  'a sign of life',
  'a new entry for the queue',
  'the removal of its entry',
  'a question who stands in the queue',
  'a request for a call when an entry is gone',
] as const

/** What wakes a caller that waits. */
export const callText = 'a call that the entry is gone'

/** By the type of a message, or of the operation in it. */
const texts = new Map<unknown, string>([
  ['TreeConnect', session],
  ['OpenSession', session],
  ['grant', session],
  ['TreeListen', alive],
  ['keep-alive', alive],
  ['set', alive],
  ['persistent', 'a request for a queue'],
  ['ephemeral', entry],
  ['txn', entry],
  ['delete', removal],
  ['read', look],
  ['range', look],
  ['ClientRead', look],
  ['Watch', watch],
  ['TreeAsk', 'a request'],
  ['ClientRequest', 'a request'],
  ['TreeReply', 'an answer'],
  ['ClientReply', 'an answer'],
  ['WatchReply', 'news of the watched entry'],
])

/** What a message between a box office and an ensemble brings. `undefined` for one between two servers. */
export function ensembleText(message: Message): string | undefined {
  const { type, asks: [ask] = [], op, news = [] } = message as Request
  if (!texts.has(type)) return undefined
  if (news.some((one) => one.type === 'event')) return callText
  if (ask?.watch === true) return watch
  const write = ask?.writes?.[0]
  return texts.get(write?.mode ?? (write ?? ask ?? op)?.type) ?? texts.get(type)
}

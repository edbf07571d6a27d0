import type { Message } from '@lockstep/process'
import { ensembleText } from './ensemble/message-texts.ts'
import type { Eval, LabMessage } from './messages.ts'
import { resourceOf } from './redis/shown-locks.ts'
import { tokenNumber } from './tokens.ts'
import { grantedToken } from './views.ts'

type Texts = {
  readonly [Type in LabMessage['type']]: (m: Extract<LabMessage, { type: Type }>) => string
}

const texts: Texts = {
  Book: (m) => `a request for a seat of the ${m.show}`,
  Booked: (m) => `seat ${m.seat}`,
  NotBooked: () => 'a refusal',
  InDoubt: () => 'an answer',
  Eval: (m) => scriptText(m),
  Evaled: (m) => {
    const token = grantedToken(m)
    if (token !== undefined) return `the lock with token ${token}`
    const [said] = m.answer
    if (said === 'taken') return 'the answer that the lock is taken'
    return said === '1'
      ? 'the answer that the lock was its own'
      : 'the answer that the lock is not its own'
  },
  Subscribe: () => 'a request for a call when the lock is free',
  Subscribed: () => 'the promise of a call',
  Published: ({ text }) => {
    const [, token] = text.split(' ')
    return token === undefined
      ? 'a call that the lock is free'
      : `the lock with token ${tokenNumber(Number(token))}`
  },
  Wait: () => 'a question whether the replica has the lock',
  Waited: () => 'the answer that the replica has the lock',
  Copy: () => 'a copy of its locks',
  Copied: () => 'the answer that the copy is there',
  Read: (m) =>
    `a question how many seats of the ${m.show} are sold, with token ${tokenNumber(m.token)}`,
  Write: (m) => `the sale of seat ${m.sold}, with token ${tokenNumber(m.token)}`,
  Sold: (m) => `the answer that ${m.sold} seats are sold`,
  Written: () => 'the answer that the sale is saved',
  TokenRefused: () => 'the answer that its token is too old',
}

/** What a message brings, such as 'the lock with token 312'. */
export function messageText(m: Message): string {
  // The function stands under the type of this message.
  const text = texts[m.type as LabMessage['type']] as ((message: Message) => string) | undefined
  return text?.(m) ?? ensembleText(m) ?? 'a consensus message'
}

function scriptText({ script, keys }: Eval): string {
  const resource = resourceOf(keys)
  if (script === 'ask') return `a request for the lock of the ${resource}`
  if (script === 'extend') return `an extension of the lock of the ${resource}`
  if (script === 'stepBack') return `the return of its vote for the lock of the ${resource}`
  return `a release of the lock of the ${resource}`
}

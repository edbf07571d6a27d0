/** How the servers of the lab read what others ask. They ignore everything else. */
import * as v from 'valibot'
import {
  type Book,
  type Copied,
  type Copy,
  type Eval,
  type Read,
  shows,
  type Subscribe,
  type Wait,
  type Write,
} from './messages.ts'

const id = v.number()
const text = v.pipe(v.string(), v.maxLength(1_000))
const show = v.picklist(shows)
const whole = v.pipe(v.number(), v.safeInteger(), v.minValue(0))

/** What Redis understands. */
export const redisRequest: v.GenericSchema<Eval | Subscribe | Wait | Copied> = v.variant('type', [
  v.object({
    type: v.literal('Eval'),
    id,
    script: v.picklist(['ask', 'extend', 'leave', 'stepBack']),
    keys: v.pipe(v.array(text), v.minLength(1), v.maxLength(3)),
    values: v.pipe(v.array(text), v.minLength(2), v.maxLength(9)),
  }),
  v.object({ type: v.literal('Subscribe'), id, channel: text }),
  v.object({ type: v.literal('Wait'), id }),
  v.object({ type: v.literal('Copied'), run: whole, number: whole }),
])

/** What a replica understands. */
export const copy: v.GenericSchema<Copy> = v.object({
  type: v.literal('Copy'),
  run: whole,
  number: whole,
  states: v.array(v.object({ key: text, text: v.string(), untilMs: v.nullable(v.number()) })),
})

/** What the database understands. */
export const seatRequest: v.GenericSchema<Read | Write> = v.variant('type', [
  v.object({ type: v.literal('Read'), id, show, token: whole }),
  v.object({ type: v.literal('Write'), id, show, token: whole, sold: whole }),
])

/** What a box office understands of its clients. */
export const book: v.GenericSchema<Book> = v.object({ type: v.literal('Book'), id, show })

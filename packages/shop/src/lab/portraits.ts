import { tokenNumber } from '@lockstep/lock/lab'
import type { Fact } from '@lockstep/process'
import type { Box, BoxRow, Portrait, Span } from '@lockstep/sim'
import type { ActiveOrder } from './activity.ts'
import type { DatabaseView } from './database.ts'
import type { OrderNodeView } from './order-node.ts'
import { shortId } from './short-id.ts'
import { colourOf, type View } from './views.ts'

const ordersShownMax = 2

export function portrait(any: unknown): Portrait {
  const view = any as View
  return view.is === 'database' ? databasePortrait(view) : servicePortrait(view)
}

function servicePortrait({ id, orders, locks, refused }: OrderNodeView): Portrait {
  const colour = colourOf(id)
  const working = orders.filter(({ stage }) => stage !== 'lockItem')
  const waiting = orders.length - working.length
  const held = locks.map(({ token, isLost }) => ({
    token,
    label: { say: isLost ? 'lock-lost' : 'lock-held', token: tokenNumber(token) },
  }))
  const rows: BoxRow[] = [
    ...held.map(({ label }) => ({ name: label, colour })),
    ...working
      .slice(0, ordersShownMax)
      .map((order) => ({ name: buyerOf(order), value: doing(order) })),
    ...(waiting > 0 ? [{ name: { say: 'waiting', n: waiting } }] : []),
    ...(refused === null || orders.length > 0
      ? []
      : [{ name: buyerOf(refused), value: { say: `short-${refused.reason}` } }]),
  ]
  const spans: Span[] = [
    ...held.map(({ token, label }) => ({ key: `lock ${token}`, label, colour, exclusive: 'item' })),
    ...working
      .slice(0, ordersShownMax)
      .flatMap(({ buyer, count }) =>
        count === null || count <= 0
          ? []
          : [{ key: `read ${buyer}`, label: { say: 'has-read', count } }],
      ),
  ]
  return { spans, boxes: [{ title: { say: 'box-orders-open' }, rows }] }
}

function buyerOf({ buyer }: { readonly buyer: number }): Fact {
  return { say: 'buyer', buyer }
}

function doing({ stage, count }: ActiveOrder): Fact {
  return count === null ? { say: `stage-${stage}` } : { say: 'has-read', count }
}

function databasePortrait(view: DatabaseView): Portrait {
  const { table, tx, writes } = view
  const hold = { say: tx === 'tcc' ? 'hold-reserved' : 'hold-locked' }
  const written = writes.map(
    (write): BoxRow => ({
      name: buyerOf(write),
      value: table === 'orders' ? shortId(write.order) : `${write.before} → ${write.after}`,
      ...(write.isOpen && { note: hold }),
      ...(table === 'stock' && write.before - write.after !== 1 && { isWrong: true }),
    }),
  )
  const box: Box = {
    title: { say: `box-${table}` },
    rows: [...totalsOf(view), ...written],
    isDurable: true,
  }
  const spans = writes.flatMap((write) =>
    write.isOpen
      ? [{ key: write.order, label: { say: 'held-for', hold, buyer: write.buyer } }]
      : [],
  )
  return { boxes: [box], spans }
}

function totalsOf({
  table,
  items,
  change,
  reserved,
  token,
  refused,
}: DatabaseView): readonly BoxRow[] {
  if (table === 'orders')
    return [
      {
        name: { say: 'row-orders' },
        value: { say: 'of-items', n: change, items },
        isWrong: change > items,
      },
    ]
  const frozen = reserved > 0 && { note: { say: 'note-reserved', n: reserved } }
  if (table === 'account') return [{ name: { say: 'row-paid' }, value: `${0 - change}`, ...frozen }]
  const left = { name: { say: 'row-left' }, value: `${items + change - reserved}`, ...frozen }
  if (token === null) return [left]
  const note = refused !== null && { note: { say: 'note-refused', token: tokenNumber(refused) } }
  return [left, { name: { say: 'row-token' }, value: `${tokenNumber(token)}`, ...note }]
}

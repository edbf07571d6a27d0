import type { History } from '@lockstep/process'
import type { Views } from '@lockstep/sim'
import type { OperationCard } from './protocol.ts'

/** The operations of the clients as cards, in the order in which they began. */
export function historyCards(
  history: History,
  views: Views<unknown, unknown>,
): readonly OperationCard[] {
  const cards = new Map<number, OperationCard>()
  const operations = new Map<number, unknown>()
  for (const event of history) {
    const { id, client, at } = event
    if (event.type === 'invoke') {
      operations.set(id, event.op)
      const text = views.operation(event.op)
      const label = views.reportOperation?.(event.op)
      const request = views.requestOf?.(event.op, client)
      cards.set(id, {
        id,
        client,
        text,
        asked: text,
        ...(label !== undefined && { label, askedLabel: label }),
        ...(request !== undefined && { request }),
        invokedAt: at,
        endedAt: undefined,
        outcome: 'invoke',
      })
      continue
    }
    const card = cards.get(id)
    if (card === undefined) continue
    const text = event.type === 'ok' ? views.operation(operations.get(id), event.value) : card.text
    const label =
      event.type === 'ok' ? views.reportOperation?.(operations.get(id), event.value) : undefined
    cards.set(id, {
      ...card,
      text,
      ...(label !== undefined && { label }),
      endedAt: at,
      outcome: event.type,
    })
  }
  return [...cards.values()]
}

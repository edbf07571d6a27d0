import type { Rows } from '../../../src/session/protocol.ts'

/**
 * Describes the messages without a true fate: each arrival or loss that is not the only end of its own send event,
 * and each message from before the row `sentBefore` that is still in flight. `batches` begin at row 0.
 */
export function messagesWithoutFate(batches: readonly Rows[], sentBefore: number): string[] {
  const inFlight = new Map<number, string>()
  const unpaired: string[] = []
  for (const rows of batches) {
    for (const [i, kind] of rows.kind.entries()) {
      const ends = [rows.node[i], rows.peer[i]].map((id = -1) => rows.ids[id])
      const [from, to] = kind === 'deliver' ? ends.toReversed() : ends
      const message = `${rows.names[rows.name[i] ?? -1]} from ${from} to ${to}`
      const cause = rows.cause[i] ?? -1
      if (kind === 'send' || kind === 'duplicate') inFlight.set(rows.from + i, message)
      if (kind !== 'deliver' && kind !== 'drop') continue
      if (inFlight.get(cause) === message) inFlight.delete(cause)
      else unpaired.push(`row ${rows.from + i}: the ${kind} of ${message} has no send event`)
    }
  }
  const stuck = [...inFlight].filter(([row]) => row < sentBefore)
  return [...unpaired, ...stuck.map(([row, message]) => `row ${row}: ${message} is in flight`)]
}

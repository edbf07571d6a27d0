/** The links that are in use between cards, and the few messages that are drawn on them. */
import type { NodeId } from '@lockstep/process'
import type { Moment } from '../../../playback/player.ts'
import type { Flight } from '../../../run/flights.ts'
import type { Run } from '../../../run/run.ts'
import { isCut } from '../parts.ts'

/** The number of each server's card. */
export type CardNumbers = ReadonlyMap<NodeId, number>

/** A link between two cards, by their numbers. */
export interface UsedLink {
  readonly from: number
  readonly to: number
  /** Whether all that it stands for are cut. */
  readonly isCut: boolean
}

export interface DrawnMessage {
  readonly flight: Flight
  /** The slot of time in which it was sent. No other drawn message has it. */
  readonly slot: number
  /** How much of its time on the screen has passed, from 0 to 1. */
  readonly progress: number
}

/** Only the newest messages are read, so that a frame of a long run costs little. */
const recentMax = 2_000
const messagesMax = 3

/** The newest messages up to a row, without routine ones such as heartbeats. */
export function recentFlights({ flights }: Run, row: number): readonly Flight[] {
  const end = flights.sentUpTo(row)
  return flights.all
    .slice(Math.max(0, end - recentMax), end)
    .filter(({ glyph }) => glyph?.isQuiet !== true)
}

/** One link for each pair of cards between which one of the messages went. */
export function usedLinks(
  run: Run,
  row: number,
  recent: readonly Flight[],
  cards: CardNumbers,
): readonly UsedLink[] {
  const links = new Map<string, UsedLink>()
  for (const flight of new Map(recent.map((one) => [`${one.from}>${one.to}`, one])).values()) {
    const [a, b] = [cards.get(flight.from), cards.get(flight.to)]
    if (a === undefined || b === undefined || a === b) continue
    const [from, to] = [Math.min(a, b), Math.max(a, b)]
    const isOpen = links.get(`${from} ${to}`)?.isCut === false
    links.set(`${from} ${to}`, {
      from,
      to,
      isCut: !isOpen && isCut(run, flight.from, flight.to, row),
    })
  }
  return [...links.values()].sort((a, b) => a.from - b.from || a.to - b.to)
}

/**
 * The messages to draw at a moment. A busy run has far more than anybody can read, so time is divided into slots,
 * and only the first message of each is drawn. That choice does not depend on the moment, so a message that has
 * appeared stays until it arrives.
 */
export function drawnMessages(
  run: Run,
  { row, at }: Moment,
  cards: CardNumbers,
): readonly DrawnMessage[] {
  // A power of two keeps the slots in place while the pace varies a little.
  const leastUs = 2 ** Math.ceil(Math.log2(1.5 * run.flightUsAt(at)))
  // A live run cannot slow down, so two drawn messages could look concurrent although they were not.
  const most = run.header.world === 'live' ? 1 : messagesMax
  const slotUs = leastUs / Math.max(1, most - 1)
  const firsts = new Map<number, Flight>()
  run.flights.between(run.rowAt(at - leastUs - slotUs), row + 1, (flight) => {
    const [from, to] = [cards.get(flight.from), cards.get(flight.to)]
    const slot = Math.floor(flight.sentAt / slotUs)
    const isBetweenCards = from !== undefined && to !== undefined && from !== to
    if (isBetweenCards && flight.glyph?.isQuiet !== true && !firsts.has(slot))
      firsts.set(slot, flight)
  })
  return Array.from(firsts, ([slot, flight]) => {
    const tookUs = Number.isFinite(flight.endAt) ? flight.endAt - flight.sentAt : 0
    return { flight, slot, progress: (at - flight.sentAt) / Math.max(leastUs, tookUs) }
  })
    .filter(({ progress }) => progress < 1)
    .slice(-most)
}

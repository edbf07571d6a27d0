/** Which messages the ring shows at a moment, and where. */
import type { NodeId } from '@lockstep/process'
import type { Glyph } from '@lockstep/sim'
import type { Moment } from '../playback/player.ts'
import type { Flight } from '../run/flights.ts'
import type { Run } from '../run/run.ts'

/** A message as the ring draws it. */
export interface ShownMessage {
  readonly from: NodeId
  readonly to: NodeId
  readonly glyph: Glyph | undefined
  /** `0 <= share <= 1` of its way. The way of a lost message ends where it is lost. */
  readonly share: number
  readonly loss?: 'cut' | 'loss' | 'receiver' | undefined
  /** Once it is lost, the opacity of its cross. */
  readonly cross?: number | undefined
  readonly label?: string | undefined
}

/** A message of a run. */
export interface ShownFlight extends ShownMessage {
  readonly flight: Flight
  /** For the first message that waits on a held link: how many wait there. */
  readonly queued?: number
}

/** The fraction of a held link at which its gate stands. The messages queue up before it. */
export const gateAt = 0.66
const queueSpacing = 0.07
const queueShownMax = 4
/** The fraction of its way at which a message waits while its fate is unknown. */
const openAt = 0.92
const perLinkMax = 2

/** Every message, at its true position. A lost one still leaves its sender, so that people see the loss. */
export function exactMessages(run: Run, moment: Moment): readonly ShownFlight[] {
  const flights = flightsSince(run, moment, 2 * run.delay)
  return [
    ...flights.flatMap((one) => shown(one, moment.at, 0, run.delay)),
    ...queues(flights, moment),
  ]
}

/**
 * The messages that the eye can follow: each takes at least `flightUsAt`, and a link has at most two. Time is divided
 * into slots of about that length, and the first message of a slot stands for the others. So the choice does not
 * change while a message flies.
 */
export function followableMessages(run: Run, moment: Moment): readonly ShownFlight[] {
  const flights = flightsSince(run, moment, Math.max(2 * run.delay, 4 * run.flightUsAt(moment.at)))
  const chosen = byLink(flights).flatMap((link) => {
    const all = firstOfEachSlot(run, link).flatMap((one) =>
      shown(one, moment.at, run.flightUsAt(one.sentAt), run.delay),
    )
    const notable = all.filter(({ flight }) => !isRoutine(flight))
    return notable.length > 0 ? notable.slice(0, perLinkMax) : all.slice(0, 1)
  })
  return [...chosen, ...queues(flights, moment)]
}

/** Each frame may group thousands of messages, so this builds no string as a key. */
function byLink(flights: readonly Flight[]): readonly (readonly Flight[])[] {
  const senders = new Map<NodeId, Map<NodeId, Flight[]>>()
  for (const flight of flights) {
    let links = senders.get(flight.from)
    if (links === undefined) senders.set(flight.from, (links = new Map<NodeId, Flight[]>()))
    if (!links.get(flight.to)?.push(flight)) links.set(flight.to, [flight])
  }
  return [...senders.values()].flatMap((links) => [...links.values()])
}

/** Routine messages have slots of their own. */
function firstOfEachSlot(run: Run, flights: readonly Flight[]): readonly Flight[] {
  const slots = new Set<number>()
  return flights.filter((flight) => {
    const slotUs = 2 ** Math.ceil(Math.log2(Math.max(1, run.flightUsAt(flight.sentAt))))
    // Lengths are powers of two, so no two slots have the same middle.
    const middle = (Math.floor(flight.sentAt / slotUs) + 0.5) * slotUs
    const slot = isRoutine(flight) ? -middle : middle
    return !slots.has(slot) && slots.add(slot)
  })
}

function isRoutine({ glyph }: Flight): boolean {
  return glyph?.isQuiet === true
}

/** The messages that had not ended some time before a moment, in the order of their sending. */
function flightsSince(run: Run, { at, row }: Moment, agoUs: number): readonly Flight[] {
  const flights: Flight[] = []
  run.flights.between(Math.min(row, run.rowAt(at - agoUs)), row + 1, (one) => flights.push(one))
  return flights
}

function shown(
  flight: Flight,
  at: number,
  leastUs: number,
  typicalUs: number,
): readonly ShownFlight[] {
  const { from, to, glyph, fate, sentAt, endAt } = flight
  if (flight.unheldUs !== undefined) return []
  const message = { from, to, glyph, flight }
  const ageUs = at - sentAt
  if (fate === 'flying')
    return [{ ...message, share: Math.min(openAt, ageUs / Math.max(leastUs, typicalUs)) }]
  const spanUs = Math.max(leastUs, endAt - sentAt, fate === 'delivered' ? 1 : typicalUs / 2)
  const share = ageUs / spanUs
  if (fate === 'delivered') return share < 1 ? [{ ...message, share }] : []
  const loss = fate === 'cut' || fate === 'loss' ? fate : 'receiver'
  if (share < 1) return [{ ...message, share, loss }]
  const faded = (ageUs - spanUs) / Math.max(leastUs, typicalUs)
  return faded < 1 ? [{ ...message, share: 1, loss, cross: 1 - 0.8 * faded }] : []
}

/** The messages of a held link fly at their usual speed up to the queue. A long queue shows only its head. */
function queues(flights: readonly Flight[], { at, row }: Moment): readonly ShownFlight[] {
  const held = flights.filter(({ unheldUs, endRow }) => unheldUs !== undefined && endRow > row)
  return byLink(held).flatMap((queue) => {
    const placeOf = (i: number): number => gateAt - queueSpacing * Math.min(i + 1, queueShownMax)
    const flownBy = ({ sentAt, unheldUs = 1 }: Flight): number => (at - sentAt) / unheldUs
    const queued = queue.filter((flight, i) => flownBy(flight) >= placeOf(i)).length
    return queue.flatMap((flight, i) => {
      if (i >= queueShownMax && flownBy(flight) >= placeOf(i)) return []
      const { from, to, glyph } = flight
      const share = Math.min(flownBy(flight), placeOf(i))
      return { from, to, glyph, flight, share, ...(i === 0 && queued > 0 && { queued }) }
    })
  })
}

/** The arrows between the parties of a picture in tiers, with the requests that they have carried. */
import { type Flight, type FlightState, stateAt } from '../../../run/flights.ts'
import type { Run } from '../../../run/run.ts'
import { texts } from '../../../texts.ts'
import { speakerOf } from '../../../translate-run.ts'
import type { PictureInput } from '../../picture-input.ts'
import { colourOf, type Party } from './parties.ts'

/** An arrow from one party to another. Its state is that of its newest request. */
export interface Link {
  readonly from: string
  readonly to: string
  readonly isWithinTier: boolean
  readonly state: FlightState
  readonly colour: number | undefined
  /** The recent requests, each with its response. A link without any has only been used before. */
  readonly lines: readonly { readonly number: number | undefined; readonly text: string }[]
}

interface Exchange {
  readonly from: string
  readonly to: string
  readonly request: Flight
  response?: Flight
}

/** Only the newest messages are read, so that a frame of a long run costs little. */
const flightsMax = 400
const causesMax = 48
const linesMax = 3
/** With more links, a lesson leaves out those that the step has not used, because labels would lie on them. */
const earlierMax = 3
/** Grey is for the links that were used before. */
const storeColour = 5
/** Outside of a lesson, a request is recent for so many typical message delays. */
const recentForDelays = 4

/** The links that have carried a message. In a lesson, the newest requests since the step before are numbered. */
export function linksOf(
  input: PictureInput,
  tiers: readonly (readonly Party[])[],
  labelsMax: number,
): readonly Link[] {
  const { run, moment, stepFrom, links = [] } = input
  const since = stepFrom ?? run.rowAt(moment.at - recentForDelays * run.delay)
  const byLink = new Map<string, Exchange[]>()
  for (const one of exchangesOf(input, tiers)) {
    const key = `${one.from}>${one.to}`
    byLink.set(key, [...(byLink.get(key) ?? []), one])
  }
  const recentOf = (all: readonly Exchange[]): readonly Exchange[] =>
    all
      .filter(
        ({ request, response = request }) => response.endRow > since && !isStale(input, request),
      )
      .filter(
        (one, i, recent) =>
          !recent.slice(i + 1).some((later) => textOf(input, later) === textOf(input, one)),
      )
      .slice(stepFrom === undefined || links.length > 0 ? -1 : -linesMax)
  const told = [...byLink.values()]
    .flatMap(recentOf)
    .sort((a, b) => a.request.row - b.request.row)
    .slice(-labelsMax)
  const isNumbered = stepFrom !== undefined && told.length > 1
  const tierOf = (name: string): number =>
    tiers.findIndex((tier) => tier.some((party) => party.name === name))
  const staysDrawn = stepFrom === undefined || byLink.size <= earlierMax
  const drawn = [...byLink.values()].filter(
    (all) => staysDrawn || all.some((one) => told.includes(one)),
  )
  return drawn.flatMap((all) =>
    all.slice(-1).map(({ from, to, request }) => {
      const lines = told
        .filter((one) => all.includes(one))
        .map((one) => ({
          number: isNumbered ? told.indexOf(one) + 1 : undefined,
          text: textOf(input, one),
        }))
      const colour = lines.length === 0 ? 0 : colourOf(input, request.from) || storeColour
      const isWithinTier = tierOf(from) === tierOf(to)
      return { from, to, isWithinTier, state: stateAt(request, moment.row), colour, lines }
    }),
  )
}

/** A request that was delivered before its sender stopped. Its label would suggest that the sender still acts. */
function isStale({ run, moment }: PictureInput, { from, endRow }: Flight): boolean {
  return (
    endRow <= moment.row &&
    run.statusAt(from, endRow) === 'up' &&
    run.statusAt(from, moment.row) !== 'up'
  )
}

/** A response that has not arrived is not shown, because its receiver does not know it yet. */
function textOf({ run, moment }: PictureInput, { request, response }: Exchange): string {
  const isCopy = isReplication(run, request)
  const labelOf = ({ glyph, name }: Flight): string =>
    isCopy ? texts.pictures.message.copy : speakerOf(run).say(glyph?.label ?? name)
  const state = stateAt(isCopy ? request : (response ?? request), moment.row)
  if (response === undefined || isCopy)
    return state === 'delivered'
      ? labelOf(request)
      : texts.pictures.message[state](labelOf(request))
  const answer = { flying: '…', lost: '✕', delivered: labelOf(response) }[state]
  return `${labelOf(request)} → ${answer}`
}

function exchangesOf(
  { run, moment, links = [] }: PictureInput,
  tiers: readonly (readonly Party[])[],
): readonly Exchange[] {
  const places = new Map(
    tiers.flatMap((parties, tier) =>
      parties.flatMap(({ name, members }) => members.map((id) => [id, { name, tier }] as const)),
    ),
  )
  const end = run.flights.sentUpTo(moment.row)
  const exchanges = new Map<Flight, Exchange>()
  for (const flight of run.flights.all.slice(Math.max(0, end - flightsMax), end)) {
    const [from, to] = [places.get(flight.from), places.get(flight.to)]
    if (
      from === undefined ||
      to === undefined ||
      from.name === to.name ||
      flight.glyph?.isQuiet === true
    )
      continue
    const open = from.tier < to.tier ? undefined : exchanges.get(requestOf(run, flight) ?? flight)
    if (open === undefined || open.response !== undefined)
      exchanges.set(flight, { from: from.name, to: to.name, request: flight })
    else open.response = flight
  }
  return [...exchanges.values()].filter(({ request }) =>
    links.length > 0
      ? links.includes(`${request.from}>${request.to}`)
      : !isReplication(run, request),
  )
}

/** Replicas talk all the time, in a protocol that the ring and the timeline explain. */
function isReplication({ summaries }: Run, { from, to }: Flight): boolean {
  return [from, to].every((id) => summaries.all.get(id)?.values[0]?.log !== undefined)
}

/** The message from the receiver whose delivery led to this one, also by way of other participants. */
function requestOf({ trace, flights }: Run, { row, from, to }: Flight): Flight | undefined {
  let cause = trace.cause[row] ?? -1
  for (let i = 0; i < causesMax && cause >= 0; i++, cause = trace.cause[cause] ?? -1) {
    const flight = trace.kind[cause] === 'deliver' ? flights.atRow(cause) : undefined
    if (flight?.from === to && flight.to === from) return flight
  }
  return undefined
}

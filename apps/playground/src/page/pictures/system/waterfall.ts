/** One client operation, followed through the parts of a system. */
import type { OperationCard } from '../../../session/protocol.ts'
import { speakerOf } from '../../translate-run.ts'
import { type ShownOperation, shownOperations } from '../participant-info.ts'
import type { PictureInput } from '../picture-input.ts'
import { begunOperations, hasEnded } from './parts.ts'

/** A finished part of a request. `from` and `to` are fractions of the waterfall's width. */
export interface Bar {
  readonly name: string
  readonly group: string
  /** Microseconds. */
  readonly took: number
  readonly from: number
  readonly to: number
  readonly isFailed: boolean
  readonly lesson: string | undefined
}

export interface Waterfall {
  readonly operation: ShownOperation
  readonly client: string
  /** From the request to its response or, before that, to the moment. Microseconds. */
  readonly took: number
  readonly hasEnded: boolean
  /** In the order in which they ended, so that a part keeps its number. */
  readonly bars: readonly Bar[]
}

/** The operations that can be followed at a moment. */
export function requestsAt(input: PictureInput): readonly OperationCard[] {
  const begun = begunOperations(input)
  const isTraced = input.run.operations.some(({ request }) => request !== undefined)
  return isTraced ? begun.filter(({ request }) => request !== undefined) : begun
}

/** The request of which a part has finished last, or else the one that began last. */
export function latestOf(
  { run, moment }: PictureInput,
  requests: readonly OperationCard[],
): OperationCard | undefined {
  const name = run.trace.requestSpans.findLast(({ row }) => row <= moment.row)?.request
  return requests.findLast(({ request }) => request === name) ?? requests.at(-1)
}

/** A request that still runs counts with its time so far. */
export function slowestOf(
  { moment }: PictureInput,
  requests: readonly OperationCard[],
): OperationCard | undefined {
  return requests.toSorted((a, b) => timeOf(b, moment.at) - timeOf(a, moment.at))[0]
}

/** The requests that the violations so far name. */
export function evidenceOf(
  { findings, moment }: PictureInput,
  requests: readonly OperationCard[],
): readonly OperationCard[] {
  const named = findings.flatMap(({ row, operations }) => (row <= moment.row ? operations : []))
  return requests.filter(({ id }) => named.some((one) => one.id === id))
}

export function waterfallOf(input: PictureInput, card: OperationCard): Waterfall | undefined {
  const { run, moment } = input
  const [operation] = shownOperations(input, [card])
  if (operation === undefined) return undefined
  const { invokedAt, request } = card
  const speaker = speakerOf(run)
  // A later operation may have the same name, as a retry does.
  const again = run.operations.find((one) => one.request === request && one.invokedAt > invokedAt)
  const until = again?.invokedAt ?? Number.POSITIVE_INFINITY
  const spans = run.trace.requestSpans
    .filter((span) => span.request === request && span.row <= moment.row)
    .map((span) => ({ ...span, end: run.timeOf(span.row), took: span.tookMs * 1000 }))
    .filter(({ end }) => invokedAt <= end && end < until)
  const took = timeOf(card, moment.at)
  // A server may go on after its response, or after the client has given up.
  const length = Math.max(1, took, ...spans.map(({ end }) => end - invokedAt))
  const groups = run.header.system?.groups ?? []
  const bars = spans.map(
    (span): Bar => ({
      name: speaker.say(span.name),
      group: span.group,
      took: span.took,
      from: Math.max(0, span.end - span.took - invokedAt) / length,
      to: (span.end - invokedAt) / length,
      isFailed: span.isFailed === true,
      lesson: span.lesson ?? groups.find(({ name }) => name === span.group)?.lesson,
    }),
  )
  const client = speaker.name(run.clientOf(card.client))
  return { operation, client, took, hasEnded: hasEnded(card, moment.at), bars }
}

function timeOf({ invokedAt, endedAt }: OperationCard, at: number): number {
  return Math.min(endedAt ?? at, at) - invokedAt
}

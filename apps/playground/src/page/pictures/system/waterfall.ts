/** One client operation, followed through the parts of a system. */
import type { NodeId } from '@lockstep/process'
import type { OperationCard } from '../../../session/protocol.ts'
import type { Harm } from '../../../session/system.ts'
import type { Run } from '../../run/run.ts'
import { speakerOf } from '../../translate-run.ts'
import { type ShownOperation, shownOperations } from '../participant-info.ts'
import type { PictureInput } from '../picture-input.ts'
import { begunOperations, hasEnded } from './parts.ts'

/** A part of a request. `from` and `to` are fractions of the waterfall's width. */
export interface Bar {
  readonly name: string
  readonly group: string
  /** Microseconds. */
  readonly took: number
  readonly from: number
  readonly to: number
  readonly isFailed: boolean
  /** Whether it has not ended. `took` is then its time so far. */
  readonly isOpen: boolean
  readonly lesson: string | undefined
}

export interface Waterfall {
  readonly operation: ShownOperation
  readonly client: string
  /** From the request to its response or, before that, to the moment. Microseconds. */
  readonly took: number
  readonly hasEnded: boolean
  /** In the order in which they were first reported, so that a part keeps its number. */
  readonly bars: readonly Bar[]
}

/** The operations that can be followed at a moment. */
export function requestsAt(input: PictureInput): readonly OperationCard[] {
  const begun = begunOperations(input)
  const isTraced = input.run.operations.some(({ request }) => request !== undefined)
  return isTraced ? begun.filter(({ request }) => request !== undefined) : begun
}

/** The request of the newest report, or else the one that began last. Of one event's reports, the harmful one counts. */
export function latestOf(
  { run, moment }: PictureInput,
  requests: readonly OperationCard[],
  harm?: Harm,
): OperationCard | undefined {
  const harmful = harm && run.eventEnd(harm.row) === moment.row ? harm.request : undefined
  const name = harmful ?? run.trace.requestSpans.findLast(({ row }) => row <= moment.row)?.request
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
  const reports = run.trace.requestSpans.filter(({ request: own, row }) => {
    if (own !== request || row > moment.row) return false
    return invokedAt <= run.timeOf(row) && run.timeOf(row) < until
  })
  const took = timeOf(card, moment.at)
  // A server may go on after its response, or after the client has given up.
  const length = Math.max(1, took, ...reports.map(({ row }) => run.timeOf(row) - invokedAt))
  const groups = run.header.system?.groups ?? []
  const bars = stepsOf(run, reports).map(({ last, beganAt }): Bar => {
    const isOpen = last.isOpen === true
    const end = isOpen ? invokedAt + length : run.timeOf(last.row)
    const own = isOpen ? end - beganAt : last.tookMs * 1000
    return {
      name: speaker.say(last.name),
      group: last.group,
      took: own,
      from: Math.max(0, end - own - invokedAt) / length,
      to: (end - invokedAt) / length,
      isFailed: last.isFailed === true,
      isOpen,
      lesson: last.lesson ?? groups.find(({ name }) => name === last.group)?.lesson,
    }
  })
  const client = speaker.name(run.clientOf(card.client))
  return { operation, client, took, hasEnded: hasEnded(card, moment.at), bars }
}

type Report = Run['trace']['requestSpans'][number]

/** The reports on one part of a request. */
interface Step {
  readonly last: Report
  /** The time of the first report, and who made it. */
  readonly beganAt: number
  readonly node: NodeId | undefined
}

function stepsOf(run: Run, reports: readonly Report[]): readonly Step[] {
  const steps: Step[] = []
  for (const report of reports) {
    const name = JSON.stringify(report.name)
    const index = steps.findLastIndex(({ last }) => JSON.stringify(last.name) === name)
    const [before, node] = [steps[index], run.trace.node[report.row]]
    // A server may act on a step that its caller has given up. Nothing would end a new one.
    const isLate = report.isOpen === true && before !== undefined && before.node !== node
    if (before?.last.isOpen === true) steps[index] = { ...before, last: report }
    else if (!isLate) steps.push({ last: report, beganAt: run.timeOf(report.row), node })
  }
  return steps
}

function timeOf({ invokedAt, endedAt }: OperationCard, at: number): number {
  return Math.min(endedAt ?? at, at) - invokedAt
}

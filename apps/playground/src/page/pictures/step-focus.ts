import type { NodeId } from '@lockstep/process'
import type { PictureKind, Step } from '@lockstep/sim'
import { partsOf } from '../guide/parts.ts'
import type { StepPosition } from '../guide/positions.ts'
import type { Drawing } from './drawing.ts'
import type { PictureSetup, TimeWindow } from './picture-input.ts'

/** A lesson at one of its steps. */
export interface LessonStep {
  readonly step: Step
  readonly text: string
  /** The positions of all steps up to this one, which is the last. */
  readonly positions: readonly StepPosition[]
  readonly isLast: boolean
  /** The steps before it. For an outcome, these are all steps of the lesson's own guide. */
  readonly before: readonly Pick<LessonStep, 'step' | 'text'>[]
}

/** The lengths of a step's timeline, in typical message delays. Beyond `whole`, arrows are too steep to read. */
const delaysShown = { min: 6, near: 24, whole: 60 } as const
/** The room after the step's moment, for labels and messages in flight, as a share of the time before it. */
const aheadShare = 0.35

/**
 * Points the pictures at a step: at the participants that it names, and at the time that leads up to it. If the step
 * names its messages, no picture draws a participant before the lesson has named it.
 */
export function focusedOn(setup: PictureSetup, lesson: LessonStep): PictureSetup {
  const { run, hides = [] } = setup
  const { step, before, positions } = lesson
  const named = namedIn(setup, lesson)
  const introduced = [...namedBefore(setup, lesson), ...named]
  const isDrawn = (id: NodeId): boolean =>
    step.messages === undefined || introduced.length === 0 || introduced.includes(id)
  const rows = positions.map(({ row }) => run.eventEnd(row))
  const revealed = [...before.map((one) => one.step), step].flatMap(({ reveals = [] }) => reveals)
  const links = (step.look ?? []).filter((target) => target.includes('>'))
  const resolved = (message: string): string =>
    message.replace(/^\S+/, (link) =>
      link.replace(/[^<>,]+/g, (name) => positions.at(-1)?.names.get(name) ?? name),
    )
  const exchanges = links.length > 0 ? links.map((link) => link.replace('>', '<>')) : undefined
  return {
    ...setup,
    cast: setup.cast.filter(isDrawn),
    logs: (setup.logs ?? run.everyNode).filter(isDrawn),
    step: {
      row: rows.at(-1),
      rowBefore: rows.findLast((row) => row < (rows.at(-1) ?? 0)) ?? -1,
      introduced: introduced.length > 0 ? introduced : undefined,
      messages: (step.messages ?? exchanges)?.map(resolved),
      hidden: hides.filter((detail) => !revealed.includes(detail)),
      entry: step.entry,
    },
    subject: named.length > 0 ? named : setup.cast.filter((id) => !run.isClient(id)),
    isWindowWhole: step.windowMs !== undefined,
    stepWindow: windowOf(setup, lesson),
  }
}

/** Those that the earlier steps have named. An outcome leaves out the ones that take no part in its own run. */
function namedBefore(setup: PictureSetup, lesson: LessonStep): readonly NodeId[] {
  const { run } = setup
  const named = lesson.before.flatMap((one) => namedIn(setup, { ...lesson, ...one }))
  const lacksSteps = lesson.before.length >= lesson.positions.length
  const row = lesson.positions.at(-1)?.row
  if (!lacksSteps || row === undefined) return named
  const sent = run.flights.all.slice(0, run.flights.sentUpTo(row))
  return named.filter((id) =>
    sent.some(({ from, to }) => [from, to].some((end) => run.clientOf(end) === id)),
  )
}

/** The participants that a picture has a place for. Boxes beside another picture leave out the clients, and so do logs. */
export function drawnIn(
  { run, cast, logs }: PictureSetup,
  kind: Drawing,
  isMain: boolean,
): readonly NodeId[] {
  if (kind === 'ring' || kind === 'election') return [...run.everyNode, ...run.header.clients]
  if (kind === 'replicas') return [...run.header.clients, ...(logs ?? run.everyNode)]
  if (kind === 'logs') return logs ?? run.everyNode
  if (kind === 'chart') return []
  return kind === 'lanes' || kind === 'system' || (kind === 'boxes' && isMain)
    ? cast
    : cast.filter((id) => !run.isClient(id))
}

/** The clients that a step is about, and that none of its pictures draws. */
export function undrawnClients(
  setup: PictureSetup,
  drawings: readonly Drawing[],
): readonly NodeId[] {
  const drawn = drawings.flatMap((drawing, i) => drawnIn(setup, drawing, i === 0))
  return (setup.subject ?? []).filter((id) => setup.run.isClient(id) && !drawn.includes(id))
}

/** A picture beside the main one has the subject only if the step looks at it, or if the main one lacks it. */
export function besideMain(
  setup: PictureSetup,
  main: PictureKind,
  { look = [] }: Step,
): PictureSetup {
  if (look.includes('logs')) return setup
  const drawn = drawnIn(setup, main, true)
  return { ...setup, subject: setup.subject?.filter((id) => !drawn.includes(id)) }
}

/** A lower frame has no room for the ring and a picture below it, in pixels. */
const pairPx = 380

/** The pictures of a step that fit a frame. If the ring and the logs do not, a step about the logs shows only them. */
export function kindsFitting(
  kinds: readonly PictureKind[],
  { look = [] }: Step,
  heightPx: number,
): readonly PictureKind[] {
  const givesWay = kinds[0] === 'ring' && kinds.length > 1 && look.includes('logs')
  return givesWay && heightPx < pairPx ? kinds.slice(1) : kinds
}

/** The participants that a step looks at, and those in its messages and its text. */
export function namedIn(
  { run }: PictureSetup,
  { step, text, positions }: LessonStep,
): readonly NodeId[] {
  const position = positions.at(-1)
  const looked = [...(step.look ?? []), ...(step.messages ?? [])].flatMap((target) =>
    target.replace(/ .*/, '').split(/[<>,]+/),
  )
  const named = [
    ...looked.map((name) => position?.names.get(name) ?? name),
    ...partsOf(text, run, position).flatMap((part) => (part.is === 'node' ? [part.id] : [])),
  ]
  return [...new Set(named)].filter((id) => run.isClient(id) || run.everyNode.includes(id))
}

/**
 * The timeline ends soon after the step. It begins with the lesson, or with the step before if the story is long.
 * The last step shows the whole story, and a step's own window stays as it is.
 */
function windowOf(
  { run, window }: PictureSetup,
  { step, positions, isLast }: LessonStep,
): TimeWindow {
  const times = positions.map(({ row }) => run.timeOf(row))
  const at = times.at(-1)
  if (at === undefined || at < window[0] || isLast || step.windowMs !== undefined) return window
  const isLong = at - window[0] > delaysShown.whole * run.delay
  const before = times.findLast((time) => time < at) ?? window[0]
  const near = Math.min(before - run.delay, at - delaysShown.near * run.delay)
  const from = isLong ? Math.max(window[0], near) : window[0]
  const length = Math.max(delaysShown.min * run.delay, (at - from) * (1 + aheadShare))
  return [from, from + Math.min(length, window[1] - window[0])]
}

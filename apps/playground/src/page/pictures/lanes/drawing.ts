import type { Run } from '../../run/run.ts'
import { speakerOf } from '../../translate-run.ts'
import { texts } from '../../texts.ts'
import { type Caption, Captions } from '../../parts/captions.ts'
import { changesSince } from '../history.ts'
import type { PictureInput } from '../picture-input.ts'
import { type Arrow, arrowsOf } from './arrows.ts'
import {
  notePositions,
  type Bar,
  outageBars,
  overlapBars,
  partitionBars,
  spanBars,
} from './bars.ts'
import { type LanesLayout, layoutOf, type Lane } from './layout.ts'

/** Lanes over time: what each participant held, and the messages between them. Nothing is drawn past the cursor. */
export interface LanesDrawing {
  readonly layout: LanesLayout
  readonly bars: readonly Bar[]
  readonly arrows: readonly Arrow[]
  readonly captions: readonly Caption[]
  /** The x positions of the violations. */
  readonly violations: readonly number[]
}

export function drawLanes(input: PictureInput, width: number, height: number): LanesDrawing {
  const layout = layoutOf(input, width, height)
  const captions = new Captions(layout.isNarrow ? 2 : layout.left - 50, width)
  const { run, moment, findings } = input
  if (layout.isNarrow)
    for (const { name, top } of layout.lanes) captions.reserve(name, 10, top - 10)
  const overlaps = overlapBars(layout, captions)
  const partitions = partitionBars(layout, captions)
  const spans = layout.lanes.flatMap((lane) => spanBars(layout, lane, captions))
  const statuses = layout.lanes.flatMap((lane) => outageBars(layout, lane, captions))
  for (const lane of layout.lanes) noteFaults(layout, lane, captions)
  return {
    layout,
    bars: [...overlaps, ...partitions, ...spans, ...statuses],
    arrows: arrowsOf(layout, captions),
    captions: captions.all,
    violations: findings
      .filter(({ row }) => row <= moment.row && run.timeOf(row) >= layout.window[0])
      .map(({ row }) => layout.x(run.timeOf(row))),
  }
}

/** Writes beside a lane what faults did to its clock, its disk and its links. */
function noteFaults(layout: LanesLayout, lane: Lane, captions: Captions): void {
  const { run, moment, cast } = layout.input
  const { states } = run
  const [from] = layout.window
  const note = (at: number, text: string): void =>
    captions.place({ text: `▾ ${text}`, look: 'note' }, notePositions(layout.x(at) - 3, lane))
  const { clock, rate, disk, cut, delay } = texts.pictures.faults
  const offsets = changesSince(run, states.offsets.all.get(lane.id), from, moment.row)
  for (const { at, row, value } of offsets) {
    // The trace has no rates. A fault that leaves the offset as it was has changed the rate.
    note(at, value === (states.offsets.after(lane.id, row - 1) ?? 0) ? rate : clock(value))
  }
  for (const { at, value } of changesSince(run, states.stalls.all.get(lane.id), from, moment.row)) {
    if (value > 0) note(at, disk(value))
  }
  const linkFaults = cast.flatMap((peer) =>
    changesSince(run, states.links.all.get(`${lane.id}>${peer}`), from, moment.row).map(
      ({ at, value }) => ({ at, peer, ...value }),
    ),
  )
  for (const at of new Set(linkFaults.map((one) => one.at))) {
    const now = linkFaults.filter((one) => one.at === at)
    const cutOff = now.filter((one) => one.cut && isNoted(layout, lane, one.peer, run.rowAt(at)))
    if (cutOff.length > 0) note(at, cut(namesOf(run, cutOff)))
    const slow = now.filter((one) => one.slow > 0)
    if (slow[0] !== undefined) note(at, delay(namesOf(run, slow), slow[0].slow))
  }
}

/** A cut of both directions is noted once: at the end that has lost more links, or else at the upper one. */
function isNoted(
  { input: { run, cast } }: LanesLayout,
  { id }: Lane,
  peer: string,
  row: number,
): boolean {
  const lost = (one: string): number =>
    cast.filter((other) => run.states.link(one, other, row).cut).length
  if (!run.states.link(peer, id, row).cut) return true
  return (lost(id) - lost(peer) || cast.indexOf(peer) - cast.indexOf(id)) > 0
}

function namesOf(run: Run, links: readonly { readonly peer: string }[]): readonly string[] {
  return links.map(({ peer }) => speakerOf(run).name(peer))
}

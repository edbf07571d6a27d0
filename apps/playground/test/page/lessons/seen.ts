import type { PictureKind } from '@lockstep/sim'
import { bitRowsOf } from '../../../src/page/pictures/bits/rows.ts'
import { cardsOf } from '../../../src/page/pictures/boxes/cards.ts'
import { drawChart } from '../../../src/page/pictures/chart/drawing.ts'
import { drawLanes } from '../../../src/page/pictures/lanes/drawing.ts'
import { logTable } from '../../../src/page/pictures/logs/table.ts'
import type { Shot } from '../../../src/page/pictures/shot.ts'
import { type Standing, standingOf } from '../../../src/page/pictures/standing.ts'
import { speakerOf } from '../../../src/page/speech.ts'

/** The room for pictures in a window of 1440 by 900 pixels, and what the boxes take of it beside lanes. */
const [width, height, besidePx] = [1040, 680, 272]

const named = ({ name, notes }: Standing) => [name, ...notes]

/** Every text that a reader sees in some pictures that stand together. */
export function seenIn(shot: Shot, kinds: readonly PictureKind[]): readonly string[] {
  const readers: Record<PictureKind, (isMain: boolean) => readonly (string | undefined)[]> = {
    ring: () => {
      const { run, moment } = shot
      const labels: string[] = []
      run.flights.inFlight(moment.row, ({ glyph, name }) => {
        if (glyph?.isQuiet !== true) labels.push(speakerOf(run).say(glyph?.label ?? name))
      })
      return [...run.nodesAt(moment.row).flatMap((id) => named(standingOf(shot, id))), ...labels]
    },
    lanes: () => {
      const { frame, captions } = drawLanes(
        shot,
        width - (kinds[1] === 'boxes' ? besidePx : 0),
        height,
      )
      return [...frame.lanes.flatMap(named), ...captions.map(({ text }) => text)]
    },
    logs: (isMain) =>
      logTable(shot, width, isMain).lines.flatMap((line) => [
        ...named(line),
        line.snapshot?.text,
        line.machine,
        line.window,
        ...line.pointers.map(({ text }) => text),
        ...[...line.cells, ...line.deleted].flatMap(({ is, column, stamp, value }) =>
          is === 'none' ? [] : [String(column), stamp, value],
        ),
      ]),
    boxes: (isMain) =>
      cardsOf(shot)
        .filter(({ isClient }) => isMain || !isClient)
        .flatMap((card) => [
          ...named(card),
          ...[...card.operations, ...(isMain ? card.incoming : [])].map(({ text }) => text),
          ...card.boxes.flatMap(({ title, note, rows }) => [
            title,
            note,
            ...rows.flatMap((row) => [row.name, row.value, row.note]),
          ]),
        ]),
    bits: () =>
      bitRowsOf(shot).flatMap(({ owner, value, note, fields }) => [
        owner,
        value,
        note,
        ...fields.flatMap((field) => [field.name, field.size, field.value]),
      ]),
    chart: () => drawChart(shot, width, height / 2).captions.map(({ text }) => text),
  }
  return kinds.flatMap((kind, i) => readers[kind](i === 0)).filter((text) => text !== undefined)
}

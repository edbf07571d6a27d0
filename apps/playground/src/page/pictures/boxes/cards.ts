import type { NodeId } from '@lockstep/process'
import type { Box } from '@lockstep/sim'
import { countUpTo } from '../../run/changes.ts'
import { speakerOf } from '../../speech.ts'
import { texts } from '../../texts.ts'
import { repeated } from '../history.ts'
import { isDrawn, type Shot } from '../shot.ts'
import { operationsOf, type ShownOperation, type Standing, standingOf } from '../standing.ts'
import { type ShownBox, shownBox } from './shown-box.ts'

/** A participant with what it holds, what it has asked, and the messages on their way to it. */
export interface Card extends Standing {
  readonly isClient: boolean
  readonly boxes: readonly ShownBox[]
  readonly operations: readonly ShownOperation[]
  readonly incoming: readonly { readonly text: string; readonly colour: number | undefined }[]
}

const operationsMax = 3
const incomingMax = 4
/** A row counts as new for so many usual delays of a message. */
const newForDelays = 3

/** A card for each client, and for each server that has boxes. */
export function cardsOf(shot: Shot): readonly Card[] {
  const { run, moment, cast } = shot
  const held = new Map(cast.map((id) => [id, run.portraits.after(id, moment.row)?.boxes]))
  const rows = [...held.values()].flatMap((boxes = []) => boxes.flatMap((box) => box.rows))
  const twice = repeated(rows.map(({ unique }) => unique))
  return cast.flatMap((id): Card[] => {
    const isClient = run.isClient(id)
    const boxes = held.get(id)
    if (boxes === undefined && !isClient) return []
    const marked = (boxes ?? []).map((box) => ({
      ...box,
      rows: box.rows.map((row) => (twice.has(row.unique) ? { ...row, isWrong: true } : row)),
    }))
    const card = {
      ...standingOf(shot, id),
      isClient,
      boxes: marked.map((box, place) => boxOf(shot, id, box, place)),
      operations: operationsOf(shot, id).slice(-operationsMax),
      incoming: incomingOf(shot, id),
    }
    return [card]
  })
}

function boxOf({ run, moment }: Shot, id: NodeId, box: Box, place: number): ShownBox {
  const speaker = speakerOf(run)
  if (run.lifeAt(id, moment.row) === 'down' && box.isDurable !== true) {
    return { ...shownBox(speaker, { title: box.title, rows: [] }), emptiness: texts.pictures.lost }
  }
  const { rows, values } = run.portraits.of(id)
  const since = run.rowAt(moment.at - newForDelays * run.delay)
  return shownBox(speaker, box, values[countUpTo(rows, since) - 1]?.boxes?.[place])
}

function incomingOf({ run, moment, cast }: Shot, id: NodeId): Card['incoming'] {
  const speaker = speakerOf(run)
  const incoming: Card['incoming'][number][] = []
  run.flights.inFlight(moment.row, (flight) => {
    if (flight.to !== id || !isDrawn(flight, cast)) return
    const label = speaker.say(flight.glyph?.label ?? flight.name)
    incoming.push({ text: `${speaker.name(flight.from)} → ${label}`, colour: flight.glyph?.epoch })
  })
  return incoming.slice(0, incomingMax)
}
